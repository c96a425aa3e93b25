import { assert, present, savedText, unreachable } from "./base.js";
import { DevError, DevUsageError, HOST as HOST$1, LocalCluster, activeController, ensureTopic, findFreePorts, partitionsOf } from "./supervisor.js";
import { Fields, parseJson } from "./fields.js";
import { MoldauError, createClient, pinoLogger, string } from "./core.js";
import { _usingCtx } from "./usingCtx.js";
import { shareSecurity } from "./shared-security.js";
import { EXIT, usageError } from "./cli.js";
import { readSmallText } from "./cli-commands.js";
import { closeSync, existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, readSync, readdirSync, renameSync, rmSync, statSync, statfsSync, writeFileSync, writeSync } from "node:fs";
import { createInterface } from "node:readline";
import path from "node:path";
import { promisify } from "node:util";
import { readFile, readdir, readlink } from "node:fs/promises";
import { setTimeout as setTimeout$1 } from "node:timers/promises";
import { createConnection, createServer } from "node:net";
import { createHash, randomBytes, randomInt } from "node:crypto";
import process$1 from "node:process";
import { tmpdir } from "node:os";
import { once } from "node:events";
import { fileURLToPath, pathToFileURL } from "node:url";
import { execFile, spawn } from "node:child_process";
// packages/tools/local-cluster/src/markup.ts
var Markup = class {
	text;
	constructor(text) {
		this.text = text;
	}
};
const ESCAPES = {
	"&": "&amp;",
	"<": "&lt;",
	">": "&gt;",
	"\"": "&quot;",
	"'": "&#39;"
};
function html(parts, ...values) {
	return new Markup(parts.map((part, index) => part + (index < values.length ? textOf(values[index] ?? "") : "")).join(""));
}
function textOf(value) {
	if (value instanceof Markup) return value.text;
	if (typeof value === "string" || typeof value === "number") return String(value).replaceAll(/[&<>"']/g, (character) => ESCAPES[character] ?? "");
	return value.map(({ text }) => text).join("");
}
// packages/tools/local-cluster/src/programs/ends-with-us.ts
function endsWithUs(child) {
	const kill = () => {
		child.kill("SIGKILL");
	};
	process.once("exit", kill);
	child.once("exit", () => process.off("exit", kill));
}
// packages/tools/local-cluster/src/programs/tool.ts
const REASON_CHARS_MAX = 300;
async function runTool(tool) {
	const name = path.basename(tool.program);
	const child = spawn(tool.program, tool.argv, {
		cwd: tool.directory,
		detached: true,
		stdio: [
			"ignore",
			"pipe",
			"pipe"
		],
		env: {
			...process.env,
			...tool.env
		}
	});
	endsWithUs(child);
	let enough = false;
	let late = false;
	let errors = "";
	const lines = [];
	const kill = () => {
		child.kill("SIGKILL");
	};
	const timer = setTimeout(() => {
		late = true;
		kill();
	}, tool.deadlineMs);
	tool.signal.addEventListener("abort", kill);
	if (tool.signal.aborted) kill();
	child.stderr.on("data", (chunk) => {
		errors = (errors + chunk.toString()).slice(-16384);
	});
	createInterface({ input: child.stdout }).on("line", (line) => {
		lines.push(line);
		if (enough || !tool.onLine?.(line)) return;
		enough = true;
		kill();
	});
	try {
		const code = await new Promise((resolve, reject) => {
			child.once("error", (error) => reject(new DevError(`cannot run ${name}: ${error.message}`)));
			child.once("close", resolve);
		});
		tool.signal.throwIfAborted();
		if (late) throw new DevError(`${name} did not end within ${tool.deadlineMs / 1e3} s`);
		if (code !== 0 && !enough) throw new DevError(`${name} failed: ${reasonIn(errors) ?? reasonIn(lines.join("\n")) ?? `exit code ${code}`}`);
		return lines.join("\n");
	} finally {
		clearTimeout(timer);
		tool.signal.removeEventListener("abort", kill);
	}
}
function reasonIn(text) {
	const lines = text.split("\n").filter((line) => line.trim() !== "");
	return (lines.find((line) => /error|exception/i.test(line)) ?? lines.at(-1))?.trim().slice(0, REASON_CHARS_MAX);
}
// packages/tools/local-cluster/src/programs/installed.ts
const CACHE = path.resolve("node_modules/.cache/programs");
const KAFKA_VERSION = "4.4.0";
const INSTALL_DEADLINE_MS = 6e5;
async function installed({ name, packages, signal }, install) {
	const hash = createHash("sha256").update(packages.join(" ")).digest("hex").slice(0, 12);
	const folder = path.join(CACHE, `${name}-${hash}`);
	const complete = path.join(folder, ".complete");
	if (existsSync(complete)) return folder;
	rmSync(folder, {
		recursive: true,
		force: true
	});
	mkdirSync(folder, { recursive: true });
	try {
		await install(folder, async (program, argv, env = {}) => {
			process.stderr.write(`installing: ${program} ${argv.join(" ")}\n`);
			await runTool({
				program,
				argv,
				directory: folder,
				env,
				deadlineMs: INSTALL_DEADLINE_MS,
				signal
			});
		});
	} catch (error) {
		if (!(error instanceof DevError)) throw error;
		throw new DevError(`installation failed: ${error.message}`);
	}
	writeFileSync(complete, "");
	return folder;
}
async function installedJars(wanted) {
	const folder = await installed(wanted, async (where, step) => {
		writeFileSync(path.join(where, "pom.xml"), projectOf(wanted.packages));
		await step("mvn", [
			"--batch-mode",
			"--quiet",
			...[
				"dependency:copy-dependencies",
				"-DoutputDirectory=jars",
				"-DincludeScope=runtime"
			]
		]);
	});
	return path.join(folder, "jars", "*");
}
function projectOf(coordinates) {
	return `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>moldau</groupId><artifactId>jars</artifactId><version>1</version><packaging>pom</packaging>
  <dependencies>
    ${coordinates.map((one) => {
		const [group, artifact, version] = one.split(":");
		return `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version></dependency>`;
	}).join("\n    ")}
  </dependencies>
</project>
`;
}
// packages/verification/chaos/src/faults/small-disk.ts
const run = promisify(execFile);
const DISK_MIB = 768;
async function mountSmallDisk(directory) {
	mkdirSync(directory, { recursive: true });
	try {
		await run("mount", [
			"-t",
			"tmpfs",
			"-o",
			`size=${DISK_MIB}m`,
			"moldau-chaos",
			directory
		]);
	} catch (error) {
		throw new DevError("cannot mount the small file system that a full disk needs", {
			hint: "run this as root on Linux, where mount -t tmpfs is allowed",
			cause: error
		});
	}
	return { unmount: async () => {
		await run("umount", [directory]);
	} };
}
// packages/verification/chaos/src/links/connection-owner.ts
const TABLE = "/proc/self/net/tcp";
const [LOCAL, REMOTE, INODE] = [
	1,
	2,
	9
];
async function ownerOf({ from, to }, pids) {
	const name = `socket:[${(await readFile(TABLE, "utf8")).split("\n").map((line) => line.trim().split(/\s+/)).find((columns) => portOf(columns[LOCAL]) === from && portOf(columns[REMOTE]) === to)?.[INODE]}]`;
	for (const pid of pids) if (await hasOpen(pid, name)) return pid;
}
function portOf(address) {
	return Number.parseInt(address?.split(":")[1] ?? "", 16);
}
async function hasOpen(pid, name) {
	const directory = `/proc/${pid}/fd`;
	try {
		const links = (await readdir(directory)).map((file) => readlink(`${directory}/${file}`));
		return (await Promise.allSettled(links)).some((link) => link.status === "fulfilled" && link.value === name);
	} catch (error) {
		if (error instanceof Error && "code" in error && error.code === "ENOENT") return false;
		throw error;
	}
}
// packages/verification/chaos/src/links/link.ts
const FREE = {
	isCut: false,
	delayMs: 0
};
var Link = class {
	#watchers = /* @__PURE__ */ new Set();
	#state = FREE;
	get state() {
		return this.#state;
	}
	set(state) {
		this.#state = state;
		for (const watcher of this.#watchers) watcher();
	}
	watch(watcher) {
		this.#watchers.add(watcher);
		return () => this.#watchers.delete(watcher);
	}
};
// packages/verification/chaos/src/links/lane.ts
const BYTES_MAX = 4194304;
var Lane = class {
	#source;
	#target;
	#link;
	#unwatch;
	#waiting = [];
	#bytes = 0;
	#timer;
	constructor(source, target, link) {
		this.#source = source;
		this.#target = target;
		this.#link = link;
		this.#unwatch = link.watch(() => this.#pump());
		source.on("data", (chunk) => this.#take(chunk));
		source.on("end", () => this.#take(void 0));
		target.on("drain", () => this.#pump());
		this.#pump();
	}
	close() {
		this.#unwatch();
		clearTimeout(this.#timer);
	}
	#take(chunk) {
		this.#bytes += chunk?.length ?? 0;
		this.#waiting.push({
			dueMs: performance.now() + this.#link.state.delayMs,
			chunk
		});
		this.#pump();
	}
	#pump() {
		clearTimeout(this.#timer);
		for (let next = this.#waiting[0]; next && !this.#link.state.isCut; next = this.#waiting[0]) {
			if (this.#target.destroyed || this.#target.writableNeedDrain) break;
			const leftMs = next.dueMs - performance.now();
			if (leftMs > 0) {
				this.#timer = setTimeout(() => this.#pump(), leftMs);
				break;
			}
			this.#waiting.shift();
			this.#bytes -= next.chunk?.length ?? 0;
			if (next.chunk) this.#target.write(next.chunk);
			else this.#target.end();
		}
		if (this.#bytes >= BYTES_MAX) this.#source.pause();
		else this.#source.resume();
	}
};
// packages/verification/chaos/src/links/node-proxy.ts
const HOST = "127.0.0.1";
const POLL_MS$2 = 10;
var NodeProxy = class {
	#port;
	#target;
	#linkOf;
	#sockets = /* @__PURE__ */ new Set();
	#server;
	#epoch = 0;
	constructor(ports, linkOf) {
		this.#port = ports.port;
		this.#target = ports.target;
		this.#linkOf = linkOf;
	}
	nodeStarted() {
		const epoch = ++this.#epoch;
		const look = () => {
			if (epoch !== this.#epoch) return;
			const socket = createConnection({
				host: HOST,
				port: this.#target
			});
			socket.once("error", () => setTimeout(look, POLL_MS$2));
			socket.once("connect", () => {
				socket.destroy();
				if (epoch === this.#epoch) this.#listen();
			});
		};
		look();
	}
	nodeEnded() {
		this.#epoch++;
		this.#server?.close();
		this.#server = void 0;
		for (const socket of this.#sockets) socket.destroy();
	}
	#listen() {
		this.#server = createServer({
			allowHalfOpen: true,
			pauseOnConnect: true
		}, (socket) => {
			this.#connected(socket).catch((error) => this.#server?.emit("error", error));
		});
		this.#server.listen({
			host: HOST,
			port: this.#port
		});
	}
	async #connected(socket) {
		this.#sockets.add(socket);
		socket.on("error", () => void 0);
		socket.once("close", () => this.#sockets.delete(socket));
		const link = await this.#linkOf(socket.remotePort ?? 0);
		const upstream = createConnection({
			host: HOST,
			port: this.#target,
			allowHalfOpen: true
		});
		upstream.on("error", () => void 0);
		const lanes = [new Lane(socket, upstream, link), new Lane(upstream, socket, link)];
		const end = () => {
			if (link.state.isCut && this.#server) return;
			unwatch();
			for (const lane of lanes) lane.close();
			socket.destroy();
			upstream.destroy();
		};
		const unwatch = link.watch(() => {
			if (socket.destroyed || upstream.destroyed) end();
		});
		socket.once("close", end);
		upstream.once("close", end);
		if (socket.destroyed) end();
	}
};
// packages/verification/chaos/src/links/links.ts
const CLIENTS = "clients";
var Links = class Links {
	#ports;
	#proxies = /* @__PURE__ */ new Map();
	#nodes = /* @__PURE__ */ new Map();
	#links = /* @__PURE__ */ new Map();
	constructor(ports) {
		this.#ports = ports;
	}
	static async open(nodeCount) {
		if (!existsSync("/proc/self/net/tcp")) throw new DevError("links between nodes can be cut and slowed only on Linux");
		return new Links(await findFreePorts(nodeCount));
	}
	settingsOf(node, plan) {
		const portOf = (each) => this.#ports[plan.indexOf(each)] ?? 0;
		const { name, role, grpcPort } = node;
		if (!this.#proxies.has(name)) {
			const ports = {
				port: portOf(node),
				target: grpcPort
			};
			this.#proxies.set(name, new NodeProxy(ports, (from) => this.#linkOf(name, {
				from,
				to: ports.port
			})));
		}
		const voters = plan.filter((each) => each.role === "controller");
		return /* @__PURE__ */ new Map([["controller.quorum.voters", voters.map((each) => `${each.id}@${HOST$1}:${portOf(each)}`).join(",")], ["advertised.listeners", `${role === "controller" ? "CONTROLLER" : "GRPC"}://${HOST$1}:${portOf(node)}`]]);
	}
	changed(node) {
		const { name } = node.plan;
		this.#nodes.set(name, node);
		const proxy = this.#proxies.get(name);
		if (node.state === "running") proxy?.nodeStarted();
		else if (node.pid === void 0) proxy?.nodeEnded();
	}
	set(node, peers, state) {
		for (const peer of peers) if (peer !== node) this.#between(node, peer).set(state);
	}
	close() {
		for (const proxy of this.#proxies.values()) proxy.nodeEnded();
	}
	async #linkOf(node, ports) {
		const pids = new Map([...this.#nodes].flatMap(([name, { pid }]) => pid === void 0 ? [] : [[pid, name]]));
		const owner = await ownerOf(ports, [...pids.keys()]);
		return this.#between(node, owner !== void 0 && pids.get(owner) || "clients");
	}
	#between(one, other) {
		const name = [one, other].sort().join(" ");
		const link = this.#links.get(name) ?? new Link();
		this.#links.set(name, link);
		return link;
	}
};
// packages/verification/chaos/src/nodes/log-directories.ts
function logDirectory({ directory }) {
	return path.join(directory, "log");
}
function secondLogDirectory({ directory }) {
	return path.join(directory, "log-2");
}
// packages/verification/chaos/src/nodes/local-nodes.ts
const ZONES = [
	"a",
	"b",
	"c"
];
function localNodes(cluster) {
	const signal = async (name, what) => {
		const { pid } = cluster.node(name);
		if (pid !== void 0) process.kill(pid, what);
	};
	return {
		all: cluster.plan.map(({ name, role, id }) => ({
			name,
			role,
			id,
			zone: zoneOf({ id })
		})),
		whereIs: (name) => `pid ${cluster.node(name).pid}`,
		kill: async (name) => void await cluster.kill(name),
		stop: (name) => cluster.stop(name),
		start: async (name) => cluster.start(name),
		untilReady: (name) => cluster.untilReady([name]),
		freeze: (name) => signal(name, "SIGSTOP"),
		thaw: (name) => signal(name, "SIGCONT"),
		wipe: async (name) => {
			const { plan } = cluster.node(name);
			for (const directory of [logDirectory(plan), path.join(plan.directory, "metadata")]) rmSync(directory, { recursive: true });
		}
	};
}
function zoneOf({ id }) {
	return ZONES[(id - 1) % 10 % ZONES.length] ?? "";
}
// packages/verification/chaos/src/scenarios/scenario.ts
const OPENING_BALANCE = 1e3;
function sumOfAccounts({ tellers, accounts }) {
	return tellers * accounts * OPENING_BALANCE;
}
function faultName(fault) {
	return fault.node === void 0 ? fault.kind : `${fault.kind} ${fault.node}`;
}
function losesZone(fault) {
	return "node" in fault && fault.node === "zone";
}
// packages/verification/chaos/src/ground.ts
const CLOCK_OFFSET = pathToFileURL(path.join(import.meta.dirname, "clock-offset", `main${path.extname(import.meta.filename)}`)).href;
const SCRUB_OFTEN = ["log.scrub.interval.ms", "5000"];
async function onOwnCluster(scenario, { data, note }, work) {
	const { brokers, controllers, settings } = scenario.cluster;
	const has = (...kinds) => scenario.faults.some(({ kind }) => kinds.includes(kind));
	const disks = [];
	let cluster;
	let links;
	try {
		for (const node of nodesToFill(scenario.faults)) disks.push(await mountSmallDisk(logDirectory({ directory: path.join(data, node) })));
		links = has("cut", "slow") ? await Links.open(brokers + controllers) : void 0;
		cluster = await LocalCluster.start({
			data,
			brokers,
			controllers,
			port: 0,
			restart: false,
			settings: new Map([...has("flip-bits") ? [SCRUB_OFTEN] : [], ...Object.entries(settings)]),
			settingsOf: (node, plan) => new Map([
				...links?.settingsOf(node, plan) ?? [],
				...scenario.faults.some(losesZone) && node.role === "broker" ? [["broker.rack", zoneOf(node)]] : [],
				...has("missing-directory") && node.role === "broker" ? [twoDirectories(node)] : []
			]),
			nodeArguments: has("clock-jump") ? [`--import=${CLOCK_OFFSET}`] : []
		}, {
			onError: (node, message) => note(`  ${node}: ${message}`),
			onChange: (node) => links?.changed(node)
		});
		await cluster.untilReady();
		await work({
			bootstrap: cluster.bootstrap,
			security: {},
			topicPrefix: "chaos",
			nodes: localNodes(cluster),
			cluster,
			links
		});
	} finally {
		await cluster?.close();
		links?.close();
		for (const disk of disks) await disk.unmount();
	}
}
function twoDirectories(node) {
	return ["log.dirs", [logDirectory(node), secondLogDirectory(node)].join(",")];
}
function nodesToFill(faults) {
	return new Set(faults.flatMap((fault) => fault.kind === "disk-full" ? [fault.node] : []));
}
// packages/verification/chaos/src/scenarios/read-scenario.ts
const WORKLOADS_MAX = 10;
const FAULTS_MAX = 100;
const CYCLES = {
	min: 1,
	max: 1e4
};
const DURATION_MS = {
	min: 0,
	max: 6e5
};
const RUN_MS = {
	min: 0,
	max: 864e5
};
const QUIET_MS = 500;
const GOAL_MS = {
	min: 1,
	max: 6e5
};
const ERRORS = {
	min: 0,
	max: 1e6
};
const FAULT_KINDS = [
	"wait",
	"kill",
	"restart",
	"rolling-restart",
	"freeze",
	"cut",
	"slow",
	"reassign",
	"flip-bits",
	"wipe-disk",
	"missing-directory",
	"clock-jump",
	"disk-full"
];
const SILENCE_MS = 8e3;
const JUMP_MS = {
	min: -31536e6,
	max: 31536e6
};
const BROKER_NAME = /^broker-\d{1,3}$/;
const MEASURED = /* @__PURE__ */ new Set([
	"produce",
	"pipeline",
	"bank"
]);
const NODE_NAME = /^(broker|controller)-\d{1,3}$/;
const VICTIMS = [
	"leader",
	"follower",
	"controller",
	"any",
	"zone",
	"all-brokers"
];
function readScenario(text, where) {
	return scenarioOf(new Fields(parseJson(text, where), where), where);
}
function scenarioOf(fields, where) {
	const cluster = fields.object("cluster");
	const scenario = {
		name: fields.text("name"),
		about: fields.text("about", ""),
		cluster: {
			brokers: cluster.integer("brokers", {
				min: 1,
				max: 9
			}, 3),
			controllers: cluster.integer("controllers", {
				min: 1,
				max: 5
			}, 3),
			settings: cluster.settings("settings")
		},
		workloads: fields.list("workloads", WORKLOADS_MAX).map(readWorkload),
		cycles: fields.integer("cycles", CYCLES, 1),
		durationMs: fields.integer("durationMs", RUN_MS, 0),
		quietMs: fields.integer("quietMs", DURATION_MS, QUIET_MS),
		faults: fields.list("faults", FAULTS_MAX).map(readFault),
		goals: readGoals(fields.object("goals"))
	};
	cluster.end();
	fields.end();
	if (!/^[\w.-]{1,60}$/.test(scenario.name)) throw new DevUsageError(`${where}: name must have 1 to 60 letters, digits, ".", "_" and "-"`);
	if (!scenario.workloads.some(({ kind }) => MEASURED.has(kind))) throw new DevUsageError(`${where}: workloads must contain a "produce", "pipeline" or "bank", on which gaps are measured`);
	if (scenario.durationMs > 0 && scenario.faults.length === 0) throw new DevUsageError(`${where}: durationMs repeats the faults, but there are none: add one, such as "wait"`);
	checkCluster(scenario, where);
	return scenario;
}
function checkCluster({ cluster, workloads, faults }, where) {
	const { brokers, controllers } = cluster;
	if (controllers % 2 === 0) throw new DevUsageError(`${where}: controllers must be 1, 3 or 5, not ${controllers}`);
	const replicas = Math.max(...workloads.map((each) => "replicationFactor" in each ? each.replicationFactor : 1));
	if (replicas > brokers) throw new DevUsageError(`${where}: replicationFactor is ${replicas}, but there are only ${brokers} brokers`);
	const hasKafka = workloads.some((each) => "client" in each && each.client === "kafka");
	for (const fault of faults) {
		if (hasKafka && "peers" in fault && (fault.peers === "clients" || fault.peers === "all")) throw new DevUsageError(`${where}: links of Kafka clients cannot be cut or slowed: peers must be nodes, brokers or controllers`);
		if (fault.kind === "reassign" && replicas >= brokers) throw new DevUsageError(`${where}: a reassignment needs more brokers than replicas, but there are ${brokers} of both`);
		const [, role, id] = "node" in fault && /^(broker|controller)-(\d+)$/.exec(fault.node) || [];
		const [first, count] = role === "broker" ? [1, brokers] : [11, controllers];
		if (id !== void 0 && (Number(id) < first || Number(id) >= first + count)) throw new DevUsageError(`${where}: there is no ${role}-${id}: the names go from ${role}-${first} to ${role}-${first + count - 1}`);
	}
}
function readWorkload(fields) {
	const workload = readWorkloadKind(fields);
	fields.end();
	return workload;
}
function readWorkloadKind(fields) {
	const kind = fields.choice("kind", [
		"produce",
		"group",
		"compaction",
		"pipeline",
		"bank",
		"admin"
	]);
	switch (kind) {
		case "produce":
		case "compaction": return {
			kind,
			...readLoad(fields)
		};
		case "group": return {
			kind,
			...readLoad(fields),
			members: fields.integer("members", {
				min: 1,
				max: 50
			}, 3)
		};
		case "pipeline": return {
			kind,
			...readLoad(fields),
			processors: fields.integer("processors", {
				min: 1,
				max: 20
			}, 3),
			killEveryMs: fields.integer("killEveryMs", DURATION_MS, 1e4)
		};
		case "bank": return readBank(fields);
		case "admin": return {
			kind,
			intervalMs: fields.integer("intervalMs", {
				min: 1,
				max: 6e5
			}, 500)
		};
		default: return unreachable(kind);
	}
}
function readLoad(fields) {
	return {
		client: fields.choice("client", ["moldau", "kafka"], "moldau"),
		...readTopic(fields, 1e3),
		keys: fields.integer("keys", {
			min: 1,
			max: 1e6
		}, 64)
	};
}
function readBank(fields) {
	return {
		kind: "bank",
		...readTopic(fields, 200),
		tellers: fields.integer("tellers", {
			min: 1,
			max: 50
		}, 4),
		accounts: fields.integer("accounts", {
			min: 2,
			max: 1e4
		}, 20),
		readers: fields.integer("readers", {
			min: 1,
			max: 20
		}, 2)
	};
}
function readTopic(fields, recordsPerSecond) {
	return {
		partitions: fields.integer("partitions", {
			min: 1,
			max: 100
		}, 6),
		replicationFactor: fields.integer("replicationFactor", {
			min: 1,
			max: 9
		}, 3),
		recordsPerSecond: fields.integer("recordsPerSecond", {
			min: 1,
			max: 1e5
		}, recordsPerSecond),
		segmentBytes: fields.integer("segmentBytes", {
			min: 0,
			max: 2 ** 30
		}, 0)
	};
}
function readFault(fields) {
	const fault = readKind(fields);
	fields.end();
	return fault;
}
function readKind(fields) {
	const kind = fields.choice("kind", FAULT_KINDS);
	switch (kind) {
		case "wait": return {
			kind,
			forMs: readForMs(fields)
		};
		case "kill": return {
			kind,
			node: readVictim(fields),
			downMs: fields.integer("downMs", DURATION_MS, 500)
		};
		case "restart": return {
			kind,
			node: readVictim(fields)
		};
		case "rolling-restart": return { kind };
		case "freeze": return {
			kind,
			node: readVictim(fields),
			forMs: fields.integer("forMs", DURATION_MS, SILENCE_MS)
		};
		case "cut": return {
			kind,
			...readLinks(fields)
		};
		case "slow": return {
			kind,
			...readLinks(fields),
			delayMs: fields.integer("delayMs", {
				min: 1,
				max: 1e4
			}, 100)
		};
		case "reassign": return { kind };
		case "flip-bits": return {
			kind,
			node: readBroker(fields),
			files: fields.integer("files", {
				min: 1,
				max: 100
			}, 3)
		};
		case "wipe-disk": return {
			kind,
			node: readBroker(fields)
		};
		case "missing-directory": return {
			kind,
			node: readBroker(fields),
			forMs: readForMs(fields)
		};
		case "clock-jump": return {
			kind,
			node: readVictim(fields),
			byMs: fields.integer("byMs", JUMP_MS),
			forMs: readForMs(fields)
		};
		case "disk-full": return {
			kind,
			node: readBrokerName(fields),
			freeMiB: fields.integer("freeMiB", {
				min: 0,
				max: 512
			}, 0),
			forMs: readForMs(fields)
		};
		default: return unreachable(kind);
	}
}
function readLinks(fields) {
	return {
		node: readVictim(fields),
		peers: fields.choice("peers", [
			"nodes",
			"brokers",
			"controllers",
			"clients",
			"all"
		], "nodes"),
		forMs: fields.integer("forMs", DURATION_MS, SILENCE_MS)
	};
}
function readForMs(fields) {
	return fields.integer("forMs", DURATION_MS, 5e3);
}
function readBrokerName(fields) {
	const name = fields.text("node");
	if (BROKER_NAME.test(name)) return name;
	throw new DevUsageError(`the node of this fault must be the name of a broker, such as broker-1, not ${JSON.stringify(name)}`);
}
function readBroker(fields) {
	const name = fields.text("node");
	if (name === "leader" || name === "follower" || BROKER_NAME.test(name)) return name;
	throw new DevUsageError(`the node of this fault must be leader, follower or a broker such as broker-1, not ${JSON.stringify(name)}`);
}
function readVictim(fields) {
	const name = fields.text("node");
	if (VICTIMS.includes(name) || NODE_NAME.test(name)) return name;
	throw new DevUsageError(`the node of a fault must be ${VICTIMS.join(", ")} or a name such as broker-1, not ${JSON.stringify(name)}`);
}
function readGoals(fields) {
	const goals = {
		gapMsP50: fields.has("gapMsP50") ? fields.integer("gapMsP50", GOAL_MS) : void 0,
		gapMsP99: fields.has("gapMsP99") ? fields.integer("gapMsP99", GOAL_MS) : void 0,
		errors: fields.has("errors") ? fields.integer("errors", ERRORS) : void 0
	};
	fields.end();
	return goals;
}
const KINDS = [
	"run",
	"sent",
	"leaders",
	"fault",
	"error",
	"stuck",
	"found",
	"assigned",
	"polled",
	"committed",
	"output",
	"visible",
	"killed",
	"sum",
	"transactions",
	"topic",
	"topic-found",
	"end"
];
const OUTCOMES = [
	"acknowledged",
	"kept",
	"unknown",
	"refused"
];
const PHASES = [
	"begins",
	"repairs",
	"over"
];
const COUNT = {
	min: 0,
	max: Number.MAX_SAFE_INTEGER
};
const COUNT_OR_NONE = {
	min: -1,
	max: Number.MAX_SAFE_INTEGER
};
const LOADS = {
	min: 0,
	max: 99
};
const PARTITIONS_MAX = 1e4;
function parseEntry(line, where) {
	const fields = new Fields(parseJson(line, where), where);
	const kind = fields.choice("kind", KINDS);
	switch (kind) {
		case "run": return {
			kind,
			format: readFormat(fields, where),
			scenario: scenarioOf(fields.object("scenario"), `${where}: scenario`),
			startedAt: fields.number("startedAt"),
			topics: fields.texts("topics", LOADS.max + 1)
		};
		case "sent": return {
			kind,
			atMs: fields.number("atMs"),
			load: fields.integer("load", LOADS),
			key: fields.text("key"),
			sequence: fields.integer("sequence", COUNT),
			outcome: fields.choice("outcome", OUTCOMES),
			partition: fields.integer("partition", COUNT_OR_NONE),
			offset: fields.integer("offset", COUNT_OR_NONE),
			tookMs: fields.number("tookMs"),
			isTombstone: fields.flag("isTombstone")
		};
		case "leaders": return {
			kind,
			atMs: fields.number("atMs"),
			load: fields.integer("load", LOADS),
			leaders: fields.integers("leaders", PARTITIONS_MAX)
		};
		case "fault": return {
			kind,
			atMs: fields.number("atMs"),
			phase: fields.choice("phase", PHASES),
			name: fields.text("name"),
			detail: fields.text("detail")
		};
		case "error": return {
			kind,
			atMs: fields.number("atMs"),
			load: fields.integer("load", LOADS),
			code: fields.text("code"),
			message: fields.text("message")
		};
		case "stuck": return {
			kind,
			atMs: fields.number("atMs"),
			message: fields.text("message")
		};
		case "found":
		case "output": return {
			kind,
			...readRecord(fields)
		};
		case "polled": return {
			kind,
			...readRecord(fields),
			member: fields.text("member")
		};
		case "assigned": return {
			kind,
			...readMembership(fields)
		};
		case "committed": return {
			kind,
			...readMembership(fields),
			offset: fields.integer("offset", COUNT)
		};
		case "visible": return {
			kind,
			atMs: fields.number("atMs"),
			load: fields.integer("load", LOADS),
			counts: fields.integers("counts", PARTITIONS_MAX)
		};
		case "killed": return {
			kind,
			atMs: fields.number("atMs"),
			load: fields.integer("load", LOADS),
			processor: fields.text("processor")
		};
		case "sum": return {
			kind,
			atMs: fields.number("atMs"),
			load: fields.integer("load", LOADS),
			reader: fields.text("reader"),
			sum: fields.number("sum"),
			transfers: fields.integer("transfers", COUNT),
			half: fields.integer("half", COUNT)
		};
		case "transactions": return {
			kind,
			load: fields.integer("load", LOADS),
			committed: fields.integer("committed", COUNT),
			aborted: fields.integer("aborted", COUNT),
			gapMs: fields.number("gapMs")
		};
		case "topic": return {
			kind,
			atMs: fields.number("atMs"),
			load: fields.integer("load", LOADS),
			topic: fields.text("topic"),
			change: fields.choice("change", ["create", "delete"]),
			outcome: fields.choice("outcome", [
				"acknowledged",
				"unknown",
				"refused"
			])
		};
		case "topic-found": return {
			kind,
			load: fields.integer("load", LOADS),
			topic: fields.text("topic")
		};
		case "end": return {
			kind,
			atMs: fields.number("atMs")
		};
		default: return unreachable(kind);
	}
}
function readRecord(fields) {
	return {
		load: fields.integer("load", LOADS),
		partition: fields.integer("partition", COUNT),
		offset: fields.integer("offset", COUNT),
		key: fields.text("key"),
		sequence: fields.integer("sequence", COUNT)
	};
}
function readMembership(fields) {
	return {
		load: fields.integer("load", LOADS),
		member: fields.text("member"),
		partition: fields.integer("partition", COUNT)
	};
}
function readFormat(fields, where) {
	const format = fields.number("format");
	if (format === 1) return format;
	throw new DevUsageError(`${where} has format ${format}, but this version reads format 1`);
}
// packages/verification/chaos/src/history-file/history-reader.ts
const CHUNK_BYTES = 1048576;
const LINE_BYTES_MAX = 1048576;
const LINE_END = 10;
var HistoryReader = class {
	#file;
	constructor(file) {
		this.#file = file;
	}
	*[Symbol.iterator]() {
		const descriptor = openSync(this.#file, "r");
		try {
			let number = 0;
			for (const line of lines(descriptor, this.#file)) yield parseEntry(line, `${this.#file}:${++number}`);
		} finally {
			closeSync(descriptor);
		}
	}
};
function* lines(descriptor, file) {
	const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
	let rest = Buffer.alloc(0);
	for (;;) {
		const count = readSync(descriptor, chunk);
		if (count === 0) return;
		const bytes = Buffer.concat([rest, chunk.subarray(0, count)]);
		let begin = 0;
		for (let end = bytes.indexOf(LINE_END); end >= 0; end = bytes.indexOf(LINE_END, begin)) {
			yield bytes.toString("utf8", begin, end);
			begin = end + 1;
		}
		rest = bytes.subarray(begin);
		if (rest.length > LINE_BYTES_MAX) throw new DevUsageError(`${file} is not the history of a run: a line is too long`);
	}
}
// packages/verification/chaos/src/history-file/history-writer.ts
const BUFFER_CHARS = 65536;
var HistoryWriter = class {
	#descriptor;
	#startedAtMs = performance.now();
	#onEntry;
	#text = "";
	constructor(file, onEntry) {
		this.#descriptor = openSync(file, "wx");
		this.#onEntry = onEntry;
	}
	get atMs() {
		return tenths(performance.now() - this.#startedAtMs);
	}
	write(entry) {
		if (entry.kind === "run") this.#startedAtMs = performance.now();
		this.#text += `${JSON.stringify(entry)}\n`;
		if (this.#text.length >= BUFFER_CHARS) this.#flush();
		this.#onEntry(entry);
	}
	close() {
		this.#flush();
		closeSync(this.#descriptor);
	}
	#flush() {
		const bytes = Buffer.from(this.#text);
		this.#text = "";
		for (let at = 0; at < bytes.length;) at += writeSync(this.#descriptor, bytes, at);
	}
};
function tenths(ms) {
	return Math.round(ms * 10) / 10;
}
// packages/verification/chaos/src/named-cluster.ts
const WAIT_MS = 1e4;
function fromOutside(scenario, nodes) {
	const left = /* @__PURE__ */ new Set();
	const faults = scenario.faults.map((fault) => {
		if (fault.kind === "wait" || fault.kind === "reassign" || nodes && canCause(fault, nodes)) return fault;
		left.add(faultName(fault));
		return {
			kind: "wait",
			forMs: WAIT_MS
		};
	});
	return {
		scenario: {
			...scenario,
			faults
		},
		left: [...left]
	};
}
function canCause(fault, { all, wipe, disconnect }) {
	if (losesZone(fault) && all.some(({ zone }) => zone === void 0)) return false;
	if ("node" in fault && /-\d+$/.test(fault.node) && !all.some(({ name }) => name === fault.node)) return false;
	if (fault.kind === "wipe-disk") return wipe !== void 0;
	if (fault.kind === "cut") return disconnect !== void 0 && fault.peers === "nodes";
	return [
		"kill",
		"restart",
		"rolling-restart",
		"freeze"
	].includes(fault.kind);
}
async function onNamedCluster(access, note, work) {
	await refuseOtherCluster(access);
	const topicPrefix = `chaos-${randomBytes(4).toString("hex")}`;
	try {
		await work({
			...access,
			topicPrefix,
			cluster: void 0,
			links: void 0
		});
	} finally {
		await removeTraces(access, topicPrefix, note);
	}
}
async function refuseOtherCluster({ bootstrap, security, nodes }) {
	try {
		var _usingCtx$3 = _usingCtx();
		if (nodes === void 0) return;
		const { brokers } = await _usingCtx$3.a(createClient({
			bootstrap,
			...security,
			clientId: "chaos"
		})).admin().describeCluster();
		const answering = brokers.map(({ brokerId }) => brokerId).sort((one, other) => one - other);
		const found = nodes.all.filter(({ role }) => role === "broker").map(({ id }) => id);
		if (answering.join() === found.join()) return;
		throw new DevError(`the cluster at ${bootstrap.join(", ")} has the brokers [${answering}], but the faults would hit the brokers [${found}]`, { hint: "name the addresses of the same cluster, and wait until all its brokers are ready" });
	} catch (_) {
		_usingCtx$3.e = _;
	} finally {
		await _usingCtx$3.d();
	}
}
async function removeTraces({ bootstrap, security }, prefix, note) {
	try {
		var _usingCtx3 = _usingCtx();
		const admin = _usingCtx3.a(createClient({
			bootstrap,
			...security,
			clientId: "chaos-cleaner"
		})).admin();
		try {
			const groups = (await admin.listGroups()).filter(({ groupId }) => groupId.startsWith(prefix));
			for (const { groupId } of groups) await admin.deleteGroup(groupId);
			const topics = (await admin.listTopics()).filter((topic) => topic.startsWith(prefix));
			if (topics.length > 0) await admin.deleteTopics(topics);
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			note(`cannot delete the topics and groups that begin with ${prefix}: ${error.message}`);
		}
	} catch (_) {
		_usingCtx3.e = _;
	} finally {
		await _usingCtx3.d();
	}
}
// packages/verification/chaos/src/report/ack-gaps.ts
var AckGaps = class {
	#lastMs;
	#longestMs;
	constructor(partitionCount, nowMs) {
		this.#lastMs = Array.from({ length: partitionCount }, () => nowMs);
		this.#longestMs = Array.from({ length: partitionCount }, () => 0);
	}
	acknowledged(partition, nowMs) {
		this.#longestMs[partition] = this.#longest(partition, nowMs);
		this.#lastMs[partition] = nowMs;
	}
	reset() {
		this.#longestMs.fill(0);
	}
	longestMs(nowMs) {
		return this.#lastMs.map((_, partition) => this.#longest(partition, nowMs));
	}
	silentSince(atMs) {
		return this.#lastMs.flatMap((lastMs, partition) => lastMs >= atMs ? [] : [partition]);
	}
	#longest(partition, nowMs) {
		return Math.max(this.#longestMs[partition] ?? 0, nowMs - (this.#lastMs[partition] ?? nowMs));
	}
};
// packages/verification/chaos/src/report/latency-histogram.ts
const GROWTH = 1.05;
const MS_MIN = .1;
const MS_MAX = 6e5;
const BUCKETS = Math.ceil(Math.log(MS_MAX / MS_MIN) / Math.log(GROWTH)) + 1;
var LatencyHistogram = class {
	#buckets = new Uint32Array(BUCKETS);
	#count = 0;
	get count() {
		return this.#count;
	}
	add(ms) {
		const bucket = Math.round(Math.log(Math.min(Math.max(ms, MS_MIN), MS_MAX) / MS_MIN) / Math.log(GROWTH));
		this.#buckets[bucket] = (this.#buckets[bucket] ?? 0) + 1;
		this.#count++;
	}
	addAll(other) {
		other.#buckets.forEach((count, bucket) => {
			this.#buckets[bucket] = (this.#buckets[bucket] ?? 0) + count;
		});
		this.#count += other.#count;
	}
	percentile(share) {
		if (this.#count === 0) return void 0;
		let left = Math.ceil(this.#count * share);
		const bucket = this.#buckets.findIndex((count) => {
			left -= count;
			return left <= 0;
		});
		return MS_MIN * GROWTH ** bucket;
	}
};
// packages/verification/chaos/src/report/figures.ts
const SLOT_MS = 200;
const SLOTS_MAX = 600;
const LEADER_CHANGES_MAX = 1e4;
const KILLS_MAX = 1e3;
var FigureCounter = class {
	#gaps = /* @__PURE__ */ new Map();
	#latency = new LatencyHistogram();
	#faults = [];
	#leaders = [];
	#killsMs = [];
	#errorCodes = /* @__PURE__ */ new Map();
	#slots = [];
	#slotMs = SLOT_MS;
	#durationMs = 0;
	#errors = 0;
	add(entry) {
		if ("atMs" in entry && entry.kind !== "end") this.#durationMs = Math.max(this.#durationMs, entry.atMs);
		if (entry.kind === "sent") this.#sent(entry);
		else if (entry.kind === "fault") this.#fault(entry);
		else if (entry.kind === "leaders") this.#led(entry);
		else if (entry.kind === "visible") this.#visible(entry);
		else if (entry.kind === "killed" && this.#killsMs.length < KILLS_MAX) this.#killsMs.push(entry.atMs);
		else if (entry.kind === "error") this.#error(entry);
		else if (entry.kind === "stuck") this.#stuck(entry.atMs);
	}
	figures() {
		return {
			durationMs: this.#durationMs,
			slotMs: this.#slotMs,
			slots: this.#slots,
			latency: this.#latency,
			faults: this.#faults,
			leaders: this.#leaders,
			killsMs: this.#killsMs,
			errors: this.#errors,
			errorCodes: this.#errorCodes
		};
	}
	#sent({ atMs, load, outcome, partition, tookMs }) {
		if (outcome !== "acknowledged") return;
		this.#gaps.get(load)?.acknowledged(partition, atMs);
		const slot = this.#slot(atMs);
		slot.acknowledged++;
		slot.latency.add(tookMs);
		this.#latency.add(tookMs);
	}
	#visible({ atMs, counts }) {
		this.#slot(atMs).outputs += counts.reduce((sum, count) => sum + count, 0);
	}
	#led({ atMs, load, leaders }) {
		if (!this.#gaps.has(load)) this.#gaps.set(load, new AckGaps(leaders.length, atMs));
		if (this.#leaders.length < LEADER_CHANGES_MAX) this.#leaders.push({
			atMs,
			load,
			leaders
		});
	}
	#error({ code }) {
		this.#errors++;
		this.#errorCodes.set(code, (this.#errorCodes.get(code) ?? 0) + 1);
	}
	#fault({ phase, name, detail, atMs }) {
		const last = this.#faults.at(-1);
		const gapMs = this.#takeGap(atMs);
		if (phase === "begins") this.#faults.push({
			name,
			detail,
			beginsMs: atMs,
			repairsMs: void 0,
			overMs: void 0,
			gapMs: 0,
			repairGapMs: 0
		});
		else if (last) {
			if (last.repairsMs === void 0) last.gapMs = gapMs;
			else last.repairGapMs = gapMs;
			if (phase === "repairs") last.repairsMs = atMs;
			else last.overMs = atMs;
		}
	}
	#stuck(atMs) {
		const last = this.#faults.at(-1);
		if (!last || last.overMs !== void 0) return;
		if (last.repairsMs === void 0) last.gapMs = this.#takeGap(atMs);
		else last.repairGapMs = this.#takeGap(atMs);
	}
	#takeGap(atMs) {
		const gapMs = Math.max(0, ...[...this.#gaps.values()].flatMap((gaps) => gaps.longestMs(atMs)));
		for (const gaps of this.#gaps.values()) gaps.reset();
		return gapMs;
	}
	#slot(atMs) {
		while (atMs >= this.#slotMs * SLOTS_MAX) this.#halve();
		const index = Math.floor(atMs / this.#slotMs);
		while (this.#slots.length <= index) this.#slots.push(emptySlot());
		return this.#slots[index] ?? emptySlot();
	}
	#halve() {
		this.#slotMs *= 2;
		this.#slots = this.#slots.flatMap((slot, index, all) => {
			if (index % 2 === 1) return [];
			const next = all[index + 1];
			if (next) {
				slot.acknowledged += next.acknowledged;
				slot.outputs += next.outputs;
				slot.latency.addAll(next.latency);
			}
			return [slot];
		});
	}
};
function emptySlot() {
	return {
		acknowledged: 0,
		outputs: 0,
		latency: new LatencyHistogram()
	};
}
// packages/verification/chaos/src/report/charts.ts
const WIDTH = 960;
const LEFT = 64;
const PLOT_HEIGHT = 130;
const TOP = 22;
const BOTTOM = 22;
const ROW_HEIGHT = 18;
const LABEL_WIDTH = 20;
const NAME_WIDTH = 52;
const PARTITIONS_SHOWN_MAX = 24;
const TICKS = 4;
const TIME_TICKS = 8;
function throughputChart(figures) {
	const perSecond = figures.slots.map(({ acknowledged }) => acknowledged / figures.slotMs * 1e3);
	const outputs = figures.slots.map((slot) => slot.outputs / figures.slotMs * 1e3);
	const hasOutputs = outputs.some((rate) => rate > 0);
	const highest = Math.max(1, ...perSecond, ...outputs);
	const step = niceStep(highest / TICKS);
	const max = step * Math.ceil(highest / step);
	const y = (value) => TOP + PLOT_HEIGHT * (1 - value / max);
	return plot(figures, {
		title: "Acknowledged records per second",
		ticks: Array.from({ length: Math.round(max / step) + 1 }, (_, index) => index * step).map((value) => ({
			at: y(value),
			text: value.toLocaleString("en")
		})),
		lines: hasOutputs ? [{
			className: "second",
			points: outputs.map(y),
			name: "outputs"
		}, {
			className: "first",
			points: perSecond.map(y),
			name: "inputs"
		}] : [{
			className: "first",
			points: perSecond.map(y)
		}]
	});
}
function latencyChart(figures) {
	const ofShare = (share) => figures.slots.map(({ latency }) => latency.percentile(share));
	const p99 = ofShare(.99);
	const top = Math.ceil(Math.log10(Math.max(10, ...p99.map((ms) => ms ?? 0))));
	const bottom = -1;
	const y = (ms) => TOP + PLOT_HEIGHT * (1 - (Math.log10(Math.max(ms, .1)) - bottom) / (top - bottom));
	const ticks = Array.from({ length: top - bottom + 1 }, (_, index) => 10 ** (bottom + index));
	const points = (values) => values.map((ms) => ms === void 0 ? void 0 : y(ms));
	return plot(figures, {
		title: "Latency in ms, from send to acknowledgement",
		ticks: ticks.map((ms) => ({
			at: y(ms),
			text: ms.toLocaleString("en")
		})),
		lines: [{
			className: "second",
			points: points(p99),
			name: "p99"
		}, {
			className: "first",
			points: points(ofShare(.5)),
			name: "p50"
		}]
	});
}
function leadersChart(figures, load, topic) {
	const changes = figures.leaders.filter((change) => change.load === load);
	const count = Math.min(changes[0]?.leaders.length ?? 0, PARTITIONS_SHOWN_MAX);
	const height = TOP + count * ROW_HEIGHT + BOTTOM;
	const x = timeScale(figures);
	const rows = Array.from({ length: count }, (_, partition) => {
		const top = TOP + partition * ROW_HEIGHT;
		const spans = leaderSpans(changes, partition, figures.durationMs).map(({ leader, fromMs, toMs }) => {
			const [from, to] = [x(fromMs), x(toMs)];
			const label = to - from > LABEL_WIDTH ? html`<text class="inside" x="${from + 6}" y="${top + 13}">${leader}</text>` : "";
			return html`<rect class="${leader < 0 ? "nobody" : `broker${leader % 9}`}" x="${one(from)}" y="${top + 1}" width="${one(Math.max(to - from, .5))}" height="${16}"><title>partition ${partition}: ${leader < 0 ? "no leader" : `led by broker ${leader}`}, ${seconds(fromMs)} to ${seconds(toMs)} s</title></rect>${label}`;
		});
		return html`<text class="axis" x="${58}" y="${top + 13}" text-anchor="end">${partition}</text>${spans}`;
	});
	return svg(`Leader of each partition of ${topic}`, height, html`${rows}${faultLines(figures, height)}${timeAxis(figures, height)}`);
}
function plot(figures, { title, ticks, lines }) {
	const height = 174;
	const x = timeScale(figures);
	const grid = ticks.map(({ at, text }) => html`<line class="grid" x1="${LEFT}" x2="${948}" y1="${one(at)}" y2="${one(at)}"/><text class="axis" x="${58}" y="${one(at + 4)}" text-anchor="end">${text}</text>`);
	const drawn = lines.map(({ className, points }) => {
		let isBegun = false;
		return html`<path class="${className}" d="${points.map((at, index) => {
			if (at === void 0) {
				isBegun = false;
				return "";
			}
			const command = isBegun ? "L" : "M";
			isBegun = true;
			return `${command}${one(x((index + .5) * figures.slotMs))} ${one(at)}`;
		}).join("")}"/>`;
	});
	const names = lines.flatMap(({ className, name }, index) => name === void 0 ? [] : [html`<text class="name ${className}" x="${948 - NAME_WIDTH * index}" y="14" text-anchor="end">${name}</text>`]);
	return svg(title, height, html`${faultBands(figures, height)}${grid}${drawn}${names}${timeAxis(figures, height)}`);
}
function svg(title, height, body) {
	return html`<div class="chart"><svg viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label="${title}"><text class="title" x="${LEFT}" y="14">${title}</text>${body}</svg></div>
`;
}
function faultBands(figures, height) {
	const x = timeScale(figures);
	const bottom = height - BOTTOM;
	let labelledTo = 0;
	return html`${figures.faults.map((fault, index) => {
		const { beginsMs, repairsMs, overMs } = endsOf(fault, figures);
		const from = x(beginsMs);
		const hasRoom = from >= labelledTo;
		if (hasRoom) labelledTo = from + LABEL_WIDTH;
		const label = hasRoom ? html`<text class="fault-number" x="${one(from + 2)}" y="${bottom - 3}">${index + 1}</text>` : "";
		return html`${band("fault", from, x(repairsMs), bottom)}${band("repair", x(repairsMs), x(overMs), bottom)}${faultLine(from, height)}${label}`;
	})}${figures.killsMs.map((atMs) => html`<line class="kill-line" x1="${one(x(atMs))}" x2="${one(x(atMs))}" y1="${TOP}" y2="${bottom}"/>`)}`;
}
function faultLines(figures, height) {
	const x = timeScale(figures);
	return html`${figures.faults.map(({ beginsMs }) => faultLine(x(beginsMs), height))}`;
}
function faultLine(at, height) {
	return html`<line class="fault-line" x1="${one(at)}" x2="${one(at)}" y1="${TOP}" y2="${height - BOTTOM}"/>`;
}
function band(className, from, to, bottom) {
	return html`<rect class="${className}" x="${one(from)}" y="${TOP}" width="${one(Math.max(to - from, 0))}" height="${bottom - TOP}"/>`;
}
function endsOf({ beginsMs, repairsMs, overMs }, { durationMs }) {
	const end = overMs ?? durationMs;
	return {
		beginsMs,
		repairsMs: repairsMs ?? end,
		overMs: end
	};
}
function timeAxis(figures, height) {
	const x = timeScale(figures);
	const step = niceStep(figures.durationMs / 1e3 / TIME_TICKS);
	const count = Math.floor(figures.durationMs / 1e3 / step) + 1;
	return html`${Array.from({ length: count }, (_, index) => index * step).map((second) => html`<text class="axis" x="${one(x(second * 1e3))}" y="${height - 6}" text-anchor="middle">${second} s</text>`)}`;
}
function timeScale({ durationMs }) {
	return (ms) => LEFT + ms / Math.max(durationMs, 1) * 884;
}
function leaderSpans(changes, partition, endMs) {
	const spans = [];
	for (const { atMs, leaders } of changes) {
		const last = spans.at(-1);
		const leader = leaders[partition] ?? -1;
		if (last?.leader === leader) continue;
		if (last) last.toMs = atMs;
		spans.push({
			leader,
			fromMs: atMs,
			toMs: endMs
		});
	}
	return spans;
}
function niceStep(least) {
	const power = 10 ** Math.floor(Math.log10(Math.max(least, 1)));
	return [
		1,
		2,
		5,
		10
	].map((factor) => factor * power).find((step) => step >= least) ?? 10 * power;
}
function seconds(ms) {
	return (ms / 1e3).toFixed(1);
}
function one(value) {
	return value.toFixed(1);
}
// packages/verification/chaos/src/report/page.ts
const FAULTS_SHOWN_MAX = 500;
const STYLE = new Markup(`
:root { color-scheme: light dark; --text: #1c2026; --soft: #5b6470; --ground: #fff; --line: #d9dde3; --first: #0b62c4;
  --second: #b4540a; --bad: #b3261e; --good: #1a7f37; --fault: #b3261e2e; --repair: #b3261e12; --ink: #10131a; }
@media (prefers-color-scheme: dark) { :root { --text: #e4e7ec; --soft: #a0a9b6; --ground: #15181d; --line: #343a44;
  --first: #6cb2ff; --second: #f0a35a; --bad: #ff8a80; --good: #6fd08c; --fault: #ff8a8038; --repair: #ff8a8018; } }
body { margin: 0 auto; max-width: 62rem; padding: 1rem; background: var(--ground); color: var(--text);
  font: 15px/1.5 system-ui, sans-serif; overflow-wrap: break-word; }
h1 { font-size: 1.5rem; margin: 0 0 .25rem; } h2 { font-size: 1.1rem; margin: 2rem 0 .5rem; } p { margin: .25rem 0; }
.soft { color: var(--soft); } .violated, .missed { color: var(--bad); font-weight: 600; } .kept { color: var(--good); font-weight: 600; }
.scroll, .chart { overflow-x: auto; } .chart { margin: .75rem 0; } .chart svg { display: block; width: 100%; min-width: 44rem; }
table { border-collapse: collapse; width: 100%; } th, td { border-bottom: 1px solid var(--line); padding: .35rem .75rem .35rem 0;
  text-align: left; vertical-align: top; } td.number, th.number { text-align: right; white-space: nowrap; width: 1%; }
th { color: var(--soft); font-weight: 500; } td.what { min-width: 14rem; }
svg text { font: 12px system-ui, sans-serif; fill: var(--soft); } svg .title { fill: var(--text); font-weight: 600; font-size: 13px; }
svg .grid { stroke: var(--line); } svg path { fill: none; stroke-width: 1.5; }
svg path.first { stroke: var(--first); } svg path.second { stroke: var(--second); }
svg text.first { fill: var(--first); } svg text.second { fill: var(--second); }
svg .fault { fill: var(--fault); } svg .repair { fill: var(--repair); } svg .fault-line { stroke: var(--bad); } svg .kill-line { stroke: var(--second); stroke-dasharray: 2 4; }
svg .fault-number { fill: var(--bad); } svg .inside { fill: var(--ink); } svg .nobody { fill: var(--bad); }
.broker0 { fill: #c9c9c9; } .broker1 { fill: #8ecbff; } .broker2 { fill: #ffc46b; } .broker3 { fill: #7fd6b0; } .broker4 { fill: #f3e36b; }
.broker5 { fill: #d5a6e8; } .broker6 { fill: #ffab91; } .broker7 { fill: #b7d67a; } .broker8 { fill: #a9b8ff; }
`);
function reportPage({ run, figures, checks }) {
	const { name, about, cluster } = run.scenario;
	const isKept = checks.every(({ result }) => result !== "violated");
	const p50 = figures.latency.percentile(.5)?.toFixed(1) ?? "-";
	const p99 = figures.latency.percentile(.99)?.toFixed(1) ?? "-";
	const rate = figures.latency.count / Math.max(figures.durationMs, 1) * 1e3;
	return html`<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${name}: Moldau under faults</title><style>${STYLE}</style></head>
<body>
<h1>${name}: <span class="${isKept ? "kept" : "violated"}">${isKept ? "all guarantees kept" : "a guarantee was violated"}</span></h1>
<p>${about}</p>
<p class="soft">${new Date(run.startedAt).toISOString()}, ${(figures.durationMs / 1e3).toFixed(0)} s, ${cluster.brokers} brokers,
${cluster.controllers} controllers. ${figures.latency.count.toLocaleString("en")} records acknowledged, ${rate.toFixed(0)} per second;
latency p50 ${p50} ms, p99 ${p99} ms.</p>
<h2>Verdict</h2>
<div class="scroll"><table><tr><th>Check</th><th>Result</th><th>Detail</th></tr>${checks.map(checkRow)}</table></div>
<h2>Timeline</h2>
<p class="soft">Red: a fault, until its repair. Lighter: until all replicas were in sync again. The numbers refer to the table below.</p>
${figures.killsMs.length > 0 ? html`<p class="soft">Dotted: a processor of a pipeline was killed.</p>` : ""}
${throughputChart(figures)}${latencyChart(figures)}${run.topics.map((topic, load) => leadersChart(figures, load, topic))}
<h2>Faults</h2>
<p class="soft">A gap is the longest time without an acknowledgement on any partition.</p>
<div class="scroll"><table><tr><th class="number">#</th><th class="number">At</th><th>Fault</th><th class="number">Gap</th>
<th class="number">Gap during repair</th></tr>${figures.faults.slice(0, FAULTS_SHOWN_MAX).map(faultRow)}</table></div>
${figures.faults.length > FAULTS_SHOWN_MAX ? html`<p class="soft">${figures.faults.length - FAULTS_SHOWN_MAX} more faults are in the history.</p>` : ""}
</body>
</html>
`.text;
}
function checkRow({ name, result, detail, findings }) {
	return html`<tr><td>${name}</td><td class="${result}">${result}</td><td class="what">${detail}${findings.map(({ kind, message }) => html`<br>${kind}: ${message}`)}</td></tr>
`;
}
function faultRow({ detail, beginsMs, repairsMs, gapMs, repairGapMs }, index) {
	const afterwards = repairsMs === void 0 ? "-" : `${repairGapMs.toFixed(0)} ms`;
	return html`<tr><td class="number">${index + 1}</td><td class="number">${(beginsMs / 1e3).toFixed(1)} s</td><td class="what">${detail}</td>
<td class="number">${gapMs.toFixed(0)} ms</td><td class="number">${afterwards}</td></tr>
`;
}
// packages/verification/history/src/findings.ts
const TOLD_MAX$1 = 20;
var Findings = class {
	violations = [];
	counts;
	constructor(none) {
		this.counts = { ...none };
	}
	add(kind, message) {
		this.counts[kind]++;
		if (this.violations.length < TOLD_MAX$1) this.violations.push({
			kind,
			message
		});
	}
};
// packages/verification/history/src/record-table.ts
const RUN_LENGTH = 64;
var RecordTable = class {
	#ofKey = /* @__PURE__ */ new Map();
	get(key, sequence) {
		return this.#ofKey.get(key)?.get(Math.floor(sequence / RUN_LENGTH))?.[sequence % RUN_LENGTH];
	}
	set(key, sequence, value) {
		if (!Number.isSafeInteger(sequence) || sequence < 0) throw new RangeError(`records of a key are numbered from 0, and ${key} has one with ${sequence}`);
		let runs = this.#ofKey.get(key);
		if (!runs) {
			runs = /* @__PURE__ */ new Map();
			this.#ofKey.set(key, runs);
		}
		const number = Math.floor(sequence / RUN_LENGTH);
		const run = runs.get(number);
		if (run) run[sequence % RUN_LENGTH] = value;
		else {
			const begun = [];
			begun[sequence % RUN_LENGTH] = value;
			runs.set(number, begun);
		}
	}
	forEach(visit) {
		for (const [key, runs] of this.#ofKey) for (const [number, run] of runs) run.forEach((value, index) => {
			visit(key, number * RUN_LENGTH + index, value);
		});
	}
};
// packages/verification/history/src/log-index.ts
var LogIndex = class {
	#partitions = new RecordTable();
	#offsets = new RecordTable();
	#count;
	constructor(read, report) {
		const lastOfKey = /* @__PURE__ */ new Map();
		const lastOffset = /* @__PURE__ */ new Map();
		let count = 0;
		for (const { partition, offset, key, sequence } of read) {
			count++;
			const before = lastOffset.get(partition);
			if (before !== void 0 && offset <= before) report("disorder", `partition ${partition} has offset ${offset} after ${before}`);
			lastOffset.set(partition, offset);
			const first = this.placeOf(key, sequence);
			if (first) {
				report("duplicate", `${key}#${sequence} is at ${`${first.partition}:${first.offset} and ${partition}:${offset}`}`);
				continue;
			}
			this.#partitions.set(key, sequence, partition);
			this.#offsets.set(key, sequence, Number(offset));
			const last = lastOfKey.get(key) ?? -1;
			if (sequence < last) report("disorder", `${key}#${sequence} at ${partition}:${offset} comes after ${key}#${last}`);
			else lastOfKey.set(key, sequence);
		}
		this.#count = count;
	}
	get count() {
		return this.#count;
	}
	placeOf(key, sequence) {
		const partition = this.#partitions.get(key, sequence);
		const offset = this.#offsets.get(key, sequence);
		return partition === void 0 || offset === void 0 ? void 0 : {
			partition,
			offset
		};
	}
	forEach(visit) {
		this.#partitions.forEach((key, sequence, partition) => {
			visit(key, sequence, {
				partition,
				offset: this.#offsets.get(key, sequence) ?? 0
			});
		});
	}
};
// packages/verification/history/src/check-history.ts
function checkHistory(sent, read) {
	const findings = new Findings({
		lost: 0,
		duplicate: 0,
		moved: 0,
		disorder: 0,
		phantom: 0
	});
	const log = new LogIndex(read, (kind, message) => findings.add(kind, message));
	const known = new RecordTable();
	let acknowledged = 0;
	let unknown = 0;
	let unknownFound = 0;
	for (const { key, sequence, outcome } of sent) {
		const place = log.placeOf(key, sequence);
		if (outcome.kind !== "refused") known.set(key, sequence, true);
		if (outcome.kind === "unknown") {
			unknown++;
			if (place) unknownFound++;
		}
		if (outcome.kind === "kept") {
			acknowledged++;
			if (!place) findings.add("lost", `${key}#${sequence}, acknowledged without an offset, is not in the log`);
		}
		if (outcome.kind !== "acknowledged") continue;
		acknowledged++;
		const { partition, offset } = outcome;
		if (!place) findings.add("lost", `${key}#${sequence}, acknowledged at ${partition}:${offset}, is not in the log`);
		else if (place.partition !== partition || BigInt(place.offset) !== offset) findings.add("moved", `${key}#${sequence}: acknowledged at ${partition}:${offset}, found at ${place.partition}:${place.offset}`);
	}
	log.forEach((key, sequence) => {
		if (known.get(key, sequence) === void 0) findings.add("phantom", `${key}#${sequence} is in the log, but was not sent or was refused`);
	});
	const { counts, violations } = findings;
	return {
		acknowledged,
		unknown,
		unknownFound,
		read: log.count,
		counts,
		violations
	};
}
// packages/verification/history/src/check-compaction.ts
function checkCompaction(sent, read) {
	const latest = latestOfKeys(sent, read);
	const { counts, violations, read: readCount } = checkHistory(required(sent, latest), read);
	const findings = new Findings({ stale: 0 });
	for (const [key, { acknowledged, isTombstone, read }] of latest) if (isTombstone && read >= 0 && read < acknowledged) findings.add("stale", `${key}#${read} is the latest record of its key, although #${acknowledged} deleted the key`);
	return {
		keys: latest.size,
		acknowledged: [...latest.values()].reduce((sum, { acknowledgedCount }) => sum + acknowledgedCount, 0),
		read: readCount,
		counts: {
			...counts,
			...findings.counts
		},
		violations: [...violations, ...findings.violations]
	};
}
function latestOfKeys(sent, read) {
	const latest = /* @__PURE__ */ new Map();
	const ofKey = (key) => {
		const known = latest.get(key) ?? {
			acknowledged: -1,
			acknowledgedCount: 0,
			isTombstone: false,
			perhapsDeleted: -1,
			read: -1
		};
		latest.set(key, known);
		return known;
	};
	for (const { key, sequence, outcome, isTombstone } of sent) {
		const known = ofKey(key);
		const isThere = outcome.kind === "acknowledged" || outcome.kind === "kept";
		if (isThere) known.acknowledgedCount++;
		if (isThere && sequence > known.acknowledged) Object.assign(known, {
			acknowledged: sequence,
			isTombstone
		});
		if (outcome.kind === "unknown" && isTombstone) known.perhapsDeleted = Math.max(known.perhapsDeleted, sequence);
	}
	for (const { key, sequence } of read) ofKey(key).read = sequence;
	return latest;
}
function* required(sent, latest) {
	for (const record of sent) {
		const { key, sequence, outcome, isTombstone } = record;
		const of = latest.get(key);
		const isReplaced = of !== void 0 && sequence < Math.max(of.acknowledged, of.read, of.perhapsDeleted);
		yield outcome.kind !== "refused" && (isReplaced || isTombstone) ? {
			key,
			sequence,
			outcome: { kind: "unknown" }
		} : record;
	}
}
// packages/verification/history/src/check-group.ts
function checkGroup(events, read) {
	const log = new LogIndex(read, () => void 0);
	const findings = new Findings({
		unseen: 0,
		back: 0,
		rewound: 0,
		vanished: 0
	});
	const seen = new RecordTable();
	const positions = new Positions(findings);
	let delivered = 0;
	let repeated = 0;
	let commits = 0;
	for (const event of events) if (event.kind === "assigned") positions.assigned(event);
	else if (event.kind === "committed") {
		commits++;
		positions.committed(event);
	} else {
		const { partition, offset, key, sequence, member } = event;
		delivered++;
		positions.polled(event);
		const place = log.placeOf(key, sequence);
		if (place?.partition !== partition || BigInt(place.offset) !== offset) findings.add("vanished", `${member} received ${key}#${sequence} at ${partition}:${offset}, but the log does not have it there`);
		if (seen.get(key, sequence)) repeated++;
		else seen.set(key, sequence, true);
	}
	log.forEach((key, sequence, { partition, offset }) => {
		if (!seen.get(key, sequence)) findings.add("unseen", `no member received ${key}#${sequence} at ${partition}:${offset}`);
	});
	const { counts, violations } = findings;
	return {
		delivered,
		repeated,
		commits,
		counts,
		violations
	};
}
var Positions = class {
	#findings;
	#members = /* @__PURE__ */ new Map();
	#committed = /* @__PURE__ */ new Map();
	constructor(findings) {
		this.#findings = findings;
	}
	assigned({ member, partition }) {
		const floor = this.#committed.get(partition) ?? -1n;
		this.#members.set(`${partition} ${member}`, {
			last: -1n,
			committed: -1n,
			begun: false,
			floor
		});
	}
	polled({ member, partition, offset }) {
		const at = this.#members.get(`${partition} ${member}`);
		if (!at) {
			this.#findings.add("back", `${member} received ${partition}:${offset}, but the partition was not assigned to it`);
			return;
		}
		if (!at.begun && offset < at.floor) this.#findings.add("rewound", `${member} began partition ${partition} at ${offset}, below the committed offset ${at.floor}`);
		if (offset <= at.last) this.#findings.add("back", `${member} received ${partition}:${offset} after ${at.last}`);
		at.begun = true;
		at.last = offset;
	}
	committed({ member, partition, offset }) {
		const at = this.#members.get(`${partition} ${member}`);
		if (at) {
			if (offset < at.committed) this.#findings.add("rewound", `${member} committed ${partition}:${offset} after ${at.committed}`);
			at.committed = offset;
		}
		if (offset > (this.#committed.get(partition) ?? -1n)) this.#committed.set(partition, offset);
	}
};
// packages/verification/history/src/check-topics.ts
function checkTopics(changes, found) {
	const findings = new Findings({
		lost: 0,
		undead: 0
	});
	const wanted = /* @__PURE__ */ new Map();
	let acknowledged = 0;
	for (const { topic, change, outcome } of changes) {
		if (outcome === "refused") continue;
		if (outcome === "acknowledged") acknowledged++;
		wanted.set(topic, outcome === "acknowledged" ? change === "create" : void 0);
	}
	for (const [topic, isThere] of wanted) {
		if (isThere === true && !found.has(topic)) findings.add("lost", `${topic} was created, but does not exist`);
		if (isThere === false && found.has(topic)) findings.add("undead", `${topic} was deleted, but exists`);
	}
	const { counts, violations } = findings;
	return {
		acknowledged,
		counts,
		violations
	};
}
// packages/verification/chaos/src/report/check-sums.ts
const TOLD_MAX = 20;
function checkSums(sums, wanted) {
	const last = /* @__PURE__ */ new Map();
	const violations = [];
	const counts = {
		changed: 0,
		half: 0
	};
	const add = (kind, message) => {
		counts[kind]++;
		if (violations.length < TOLD_MAX) violations.push({
			kind,
			message
		});
	};
	let count = 0;
	let transfers = 0;
	for (const entry of sums) {
		count++;
		const { reader, sum, atMs } = entry;
		const before = last.get(reader)?.sum ?? wanted;
		if (sum !== before) add("changed", `${reader} got the sum ${sum} instead of ${before} at ${(atMs / 1e3).toFixed(1)} s`);
		last.set(reader, entry);
		({transfers} = entry);
	}
	for (const { reader, half } of last.values()) if (half > 0) add("half", `${reader} got only one record of ${half} transfers`);
	return {
		count,
		transfers,
		counts,
		violations
	};
}
// packages/verification/chaos/src/report/verdict.ts
function judge(history) {
	const counter = new FigureCounter();
	let run;
	let stuck = "";
	let isComplete = false;
	for (const entry of history) {
		if (entry.kind === "run") run = entry;
		if (entry.kind === "stuck") stuck = entry.message;
		isComplete = entry.kind === "end";
		counter.add(entry);
	}
	if (!run) throw new DevUsageError("the history does not begin with a run entry");
	if (!isComplete) throw new DevUsageError("the history has no end: the run was interrupted, so missing records prove nothing");
	const figures = counter.figures();
	const { workloads, goals } = run.scenario;
	return {
		run,
		figures,
		checks: [
			...workloads.flatMap((workload, load) => checkWorkload(workload, load, history)),
			...stuck === "" ? [] : [{
				name: "recovery",
				result: "violated",
				detail: stuck,
				findings: []
			}],
			checkErrors(figures, goals),
			...checkGaps(figures.faults, goals)
		]
	};
}
function checkWorkload(spec, load, history) {
	const { kind } = spec;
	const name = `${kind} ${load + 1}`;
	const own = map(history, (entry) => "load" in entry && entry.load === load ? entry : void 0);
	const sent = map(own, (entry) => entry.kind === "sent" ? sentValue(entry) : void 0);
	const found = map(own, (entry) => entry.kind === "found" ? recordOf(entry) : void 0);
	switch (kind) {
		case "produce": return [checkRecords(name, checkHistory(sent, found))];
		case "compaction": return [checkValues(name, checkCompaction(sent, found))];
		case "group": return [checkRecords(`${name}, records`, checkHistory(sent, found)), checkMembers(`${name}, members`, checkGroup(map(own, groupEvent), found))];
		case "pipeline": return [checkRecords(`${name}, inputs`, checkHistory(sent, found)), checkOutputs(`${name}, outputs`, own)];
		case "bank": return [checkRecords(`${name}, transfers`, checkHistory(sent, found)), checkBalance(`${name}, sum`, sumOfAccounts(spec), own)];
		case "admin": return [checkAdmin(name, own)];
		default: return unreachable(kind);
	}
}
function checkValues(name, { keys, acknowledged, read, counts, violations }) {
	return promise(name, {
		detail: `${countsText(counts)}; ${acknowledged} values of ${keys} keys acknowledged, ${read} read back`,
		count: acknowledged,
		violations
	});
}
function checkMembers(name, { delivered, repeated, commits, counts, violations }) {
	return promise(name, {
		detail: `${countsText(counts)}; ${delivered} delivered, ${repeated} of them again, ${commits} commits`,
		count: delivered,
		violations
	});
}
function checkOutputs(name, own) {
	const { acknowledged, read, counts, violations } = checkHistory(map(own, (entry) => entry.kind === "found" ? {
		key: entry.key,
		sequence: entry.sequence,
		outcome: { kind: "kept" }
	} : void 0), map(own, (entry) => entry.kind === "output" ? recordOf(entry) : void 0));
	const kills = count(own, "killed");
	return promise(name, {
		detail: `${countsText(counts)}; ${read} outputs for ${acknowledged} inputs; ${transactionsText(own)}; ${kills} processors killed`,
		count: read,
		violations
	});
}
function checkBalance(name, wanted, own) {
	const { counts, violations, count, transfers } = checkSums(map(own, (entry) => entry.kind === "sum" ? entry : void 0), wanted);
	return promise(name, {
		detail: `${countsText(counts)}; ${count} sums of ${wanted}; ${transactionsText(own)}`,
		count: transfers,
		violations
	});
}
function transactionsText(own) {
	const [found] = map(own, (entry) => entry.kind === "transactions" ? entry : void 0);
	if (found === void 0) return "transactions not counted";
	const { committed, aborted, gapMs } = found;
	return `${committed} transactions committed, ${aborted} aborted, longest gap ${gapMs} ms`;
}
function count(entries, kind) {
	let found = 0;
	for (const entry of entries) if (entry.kind === kind) found++;
	return found;
}
function checkAdmin(name, own) {
	const found = new Set(map(own, (entry) => entry.kind === "topic-found" ? entry.topic : void 0));
	const { acknowledged, counts, violations } = checkTopics(map(own, (entry) => entry.kind === "topic" ? entry : void 0), found);
	return promise(name, {
		detail: `${countsText(counts)}; ${acknowledged} changes acknowledged`,
		count: acknowledged,
		violations
	});
}
function checkRecords(name, verdict) {
	const { acknowledged, unknown, unknownFound, read, counts, violations } = verdict;
	const outcome = `${acknowledged} acknowledged, ${unknown} of unknown outcome (${unknownFound} of them there)`;
	return promise(name, {
		detail: `${countsText(counts)}; ${outcome}, ${read} read back`,
		count: acknowledged,
		violations
	});
}
function promise(name, { detail, count, violations }) {
	return {
		name,
		result: violations.length === 0 && count > 0 ? "kept" : "violated",
		detail,
		findings: violations
	};
}
function checkErrors({ errors, errorCodes }, goals) {
	const codes = [...errorCodes].map(([code, count]) => `${count} ${code}`).join(", ");
	return {
		name: "client errors",
		...against(errors === 0 ? "none" : `${errors}: ${codes}`, errors, goals.errors, ""),
		findings: []
	};
}
function checkGaps(faults, goals) {
	return [...new Set(faults.map(({ name }) => name))].flatMap((name) => {
		const same = faults.filter((fault) => fault.name === name);
		const gaps = same.map(({ gapMs }) => gapMs).sort((left, right) => left - right);
		const repairs = same.filter(({ repairsMs }) => repairsMs !== void 0).map(({ repairGapMs }) => repairGapMs);
		const over = `over ${gaps.length}`;
		const afterwards = repairs.length === 0 ? "" : `; at most ${whole(Math.max(...repairs))} ms during the repair`;
		const [p50, p99] = [percentile(gaps, .5), percentile(gaps, .99)];
		return [{
			name: `gap p50, ${name}`,
			...against(`${whole(p50)} ms ${over}`, p50, goals.gapMsP50, " ms"),
			findings: []
		}, {
			name: `gap p99, ${name}`,
			...against(`${whole(p99)} ms ${over}${afterwards}`, p99, goals.gapMsP99, " ms"),
			findings: []
		}];
	});
}
function against(detail, value, goal, unit) {
	if (goal === void 0) return {
		result: "told",
		detail
	};
	return {
		result: value <= goal ? "kept" : "missed",
		detail: `${detail} (goal: at most ${goal}${unit})`
	};
}
function percentile(sorted, share) {
	return sorted[Math.ceil(sorted.length * share) - 1] ?? 0;
}
function whole(ms) {
	return ms.toFixed(0);
}
function countsText(counts) {
	return Object.entries(counts).map(([kind, count]) => `${count} ${kind}`).join(", ");
}
function sentValue({ key, sequence, outcome, partition, offset, isTombstone = false }) {
	return {
		key,
		sequence,
		outcome: outcome === "acknowledged" ? {
			kind: outcome,
			partition,
			offset: BigInt(offset)
		} : { kind: outcome },
		isTombstone
	};
}
function recordOf({ partition, offset, key, sequence }) {
	return {
		partition,
		offset: BigInt(offset),
		key,
		sequence
	};
}
function groupEvent(entry) {
	if (entry.kind === "assigned") return entry;
	if (entry.kind === "polled") return {
		kind: entry.kind,
		member: entry.member,
		...recordOf(entry)
	};
	if (entry.kind === "committed") return {
		...entry,
		offset: BigInt(entry.offset)
	};
}
function map(entries, pick) {
	return { *[Symbol.iterator]() {
		for (const entry of entries) {
			const picked = pick(entry);
			if (picked !== void 0) yield picked;
		}
	} };
}
// packages/verification/chaos/src/faults/clock-jump.ts
async function jumpClock({ node, byMs, forMs }, context) {
	const { cluster } = context;
	const names = await context.victims(node);
	const seconds = byMs / 1e3;
	context.begins(`the clock of ${names.join(", ")} ${seconds < 0 ? "back" : "forward"} by ${Math.abs(seconds)} s`);
	try {
		for (const name of names) cluster.node(name).tell({ wallClockOffsetMs: byMs });
		await Promise.all([context.pause(forMs), context.untilHeard()]);
		context.repairs(`the clock of ${names.join(", ")} set back`);
	} finally {
		for (const name of names) cluster.node(name).tell({ wallClockOffsetMs: 0 });
	}
}
// packages/verification/chaos/src/faults/fill-disk.ts
const MIB = 1048576;
const CHUNK = Buffer.alloc(MIB);
async function fillDisk({ node, freeMiB, forMs }, context) {
	const { cluster } = context;
	const file = path.join(logDirectory(cluster.node(node).plan), "ballast");
	context.begins(`the disk of ${node} filled, except ${freeMiB} MiB`);
	try {
		fill(file, freeMiB * MIB);
		await Promise.all([context.pause(forMs), context.untilHeard()]);
		context.repairs(`free space on the disk of ${node} again`);
	} finally {
		rmSync(file, { force: true });
	}
	if (cluster.node(node).pid === void 0) cluster.start(node);
	await cluster.untilReady([node]);
}
function fill(file, freeBytes) {
	const descriptor = openSync(file, "w");
	try {
		for (let size = CHUNK.length; size >= 1;) {
			if (freeBytes > 0 && bytesFree(file) <= freeBytes) return;
			try {
				writeSync(descriptor, CHUNK, 0, size);
			} catch (error) {
				if (!(error instanceof Error && "code" in error && error.code === "ENOSPC")) throw error;
				size = Math.floor(size / 2);
			}
		}
	} finally {
		closeSync(descriptor);
	}
}
function bytesFree(file) {
	const { bavail, bsize } = statfsSync(file);
	return bavail * bsize;
}
// packages/verification/chaos/src/faults/flip-bits.ts
const SEGMENT = /^\d{20}\.log$/;
const SURROUNDINGS_BYTES = 64;
async function flipBits({ node, files }, context) {
	const [name = ""] = await context.victims(node);
	const directory = logDirectory(context.cluster.node(name).plan);
	await context.until(() => closedSegments(directory).length >= files, () => `${files} closed segments in ${directory}`);
	const segments = closedSegments(directory);
	const chosen = Array.from({ length: files }, () => segments.splice(randomInt(segments.length), 1)).flat();
	context.begins(`a flipped bit on ${name} in each of ${files} closed segments`);
	const damages = chosen.map(flipBit);
	const places = (left) => left.map(({ file, startBytes }) => `${path.relative(directory, file)}:${startBytes}`).join(", ");
	context.repairs(`none: ${name} must find the damage itself (${places(damages)})`);
	await context.until(() => !damages.some(isThere), () => `${name} to repair ${places(damages.filter(isThere))}`);
}
function closedSegments(directory) {
	return readdirSync(directory, { withFileTypes: true }).filter((entry) => entry.isDirectory()).flatMap(({ name }) => {
		return readdirSync(path.join(directory, name)).filter((file) => SEGMENT.test(file)).sort().slice(0, -1).map((file) => path.join(directory, name, file));
	});
}
function flipBit(file) {
	const position = randomInt(statSync(file).size);
	const startBytes = Math.max(0, position - SURROUNDINGS_BYTES / 2);
	const bytes = read(file, startBytes);
	bytes.writeUInt8(bytes.readUInt8(position - startBytes) ^ 1 << randomInt(8), position - startBytes);
	const descriptor = openSync(file, "r+");
	try {
		writeSync(descriptor, bytes, position - startBytes, 1, position);
	} finally {
		closeSync(descriptor);
	}
	return {
		file,
		startBytes,
		bytes
	};
}
function isThere({ file, startBytes, bytes }) {
	try {
		return read(file, startBytes).equals(bytes);
	} catch (error) {
		if (error instanceof Error && "code" in error && error.code === "ENOENT") return false;
		throw error;
	}
}
function read(file, startBytes) {
	const bytes = Buffer.alloc(SURROUNDINGS_BYTES);
	const descriptor = openSync(file, "r");
	try {
		return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, startBytes));
	} finally {
		closeSync(descriptor);
	}
}
// packages/verification/chaos/src/faults/while-each.ts
async function whileEach(names, { cause, revert }, work) {
	const outcomes = await Promise.allSettled(names.map(cause));
	try {
		for (const outcome of outcomes) if (outcome.status === "rejected") throw outcome.reason;
		await work();
	} finally {
		await Promise.all(names.filter((_, index) => outcomes[index]?.status === "fulfilled").map(revert));
	}
}
// packages/verification/chaos/src/faults/freeze.ts
async function freeze({ node, forMs }, context) {
	const { nodes } = context;
	const names = await context.victims(node);
	context.begins(`${names.join(", ")} frozen`);
	await whileEach(names, {
		cause: nodes.freeze,
		revert: nodes.thaw
	}, async () => {
		await Promise.all([context.pause(forMs), node === "all-brokers" ? void 0 : context.untilHeard()]);
		context.repairs(`${names.join(", ")} running again`);
	});
}
// packages/verification/chaos/src/faults/kill.ts
async function kill({ node, downMs }, context) {
	const { nodes } = context;
	const names = await context.victims(node);
	context.begins(`kill -9 of ${names.map((name) => `${name} (${nodes.whereIs(name)})`).join(", ")}`);
	await whileEach(names, {
		cause: nodes.kill,
		revert: nodes.start
	}, async () => {
		if (node !== "all-brokers") await context.untilHeard();
		await context.pause(downMs);
		if (node !== "all-brokers") context.repairs(`start of ${names.join(", ")}`);
	});
	await Promise.all(names.map(nodes.untilReady));
}
// packages/verification/chaos/src/faults/links.ts
async function disturbLinks(fault, context) {
	const { node, peers, forMs } = fault;
	const names = await context.victims(node);
	const { disturb, restore } = disturbance(fault, names, context);
	const what = fault.kind === "cut" ? "cut" : `delayed by ${fault.delayMs} ms`;
	context.begins(`links of ${names.join(", ")} to ${peers} ${what}`);
	try {
		await disturb();
		const isHeard = peers !== "clients" && peers !== "all" && node !== "all-brokers";
		await Promise.all([context.pause(forMs), isHeard ? context.untilHeard() : void 0]);
		context.repairs(`${names.join(", ")} reachable again`);
	} finally {
		await restore();
	}
}
function disturbance(fault, names, { links, nodes: { all, disconnect, reconnect } }) {
	if (links === void 0) {
		assert(disconnect !== void 0 && reconnect !== void 0, "links are cut only where that can be done");
		return {
			disturb: () => disconnect(names),
			restore: reconnect
		};
	}
	const others = namesOf(fault.peers, all).filter((peer) => fault.node !== "zone" || !names.includes(peer));
	const set = async (state) => {
		for (const name of names) links.set(name, others, state);
	};
	const state = fault.kind === "cut" ? {
		isCut: true,
		delayMs: 0
	} : {
		isCut: false,
		delayMs: fault.delayMs
	};
	return {
		disturb: () => set(state),
		restore: () => set(FREE)
	};
}
function namesOf(peers, nodes) {
	const ofRole = (role) => nodes.filter((each) => each.role === role).map(({ name }) => name);
	switch (peers) {
		case "brokers": return ofRole("broker");
		case "controllers": return ofRole("controller");
		case "clients": return [CLIENTS];
		case "nodes": return nodes.map(({ name }) => name);
		case "all": return [...nodes.map(({ name }) => name), CLIENTS];
		default: return unreachable(peers);
	}
}
// packages/verification/chaos/src/faults/lost-disks.ts
async function wipeDisk({ node }, context) {
	const { kill, wipe, start, untilReady } = context.nodes;
	assert(wipe !== void 0, "a disk is wiped only where that can be done");
	const [name = ""] = await context.victims(node);
	context.begins(`kill -9 of ${name}, and its disk wiped`);
	await whileEach([name], {
		cause: kill,
		revert: start
	}, async () => {
		await wipe(name);
		await context.untilHeard();
		context.repairs(`start of ${name} on an empty disk`);
	});
	await untilReady(name);
}
async function missingDirectory({ node, forMs }, context) {
	const { cluster } = context;
	const [name = ""] = await context.victims(node);
	const directory = secondLogDirectory(cluster.node(name).plan);
	const away = `${directory}.away`;
	context.begins(`${name} restarted without ${path.basename(directory)}, one of its two data directories`);
	await cluster.stop(name);
	renameSync(directory, away);
	cluster.start(name);
	await context.untilHeard();
	await context.pause(forMs);
	context.repairs(`${path.basename(directory)} of ${name} back in its place`);
	rmSync(directory, {
		recursive: true,
		force: true
	});
	renameSync(away, directory);
}
// packages/verification/chaos/src/faults/reassign.ts
async function reassign(context) {
	const { client, topics } = context;
	const admin = client.admin();
	const brokers = (await admin.describeCluster()).brokers.map(({ brokerId }) => brokerId);
	const moves = (await admin.describeTopics(topics)).flatMap(({ name, partitions }) => partitions.map(({ partition, replicas }) => {
		if (replicas.length >= brokers.length) throw new DevError(`${name} has a replica on each of ${brokers.length} brokers: no other broker can take one`, { hint: "give the scenario more brokers, or its workloads a lower replicationFactor" });
		return {
			topic: name,
			partition,
			replicas: replicas.map((id) => next(brokers, id))
		};
	}));
	context.begins(`move of ${moves.length} partitions to the next brokers`);
	await admin.alterPartitionReassignments(moves);
	await context.until(async () => (await admin.listPartitionReassignments(topics)).length === 0, () => "the reassignments to complete");
}
function next(brokers, id) {
	return brokers[(brokers.indexOf(id) + 1) % brokers.length] ?? id;
}
// packages/verification/chaos/src/faults/restart.ts
async function restart({ node }, context) {
	const names = await context.victims(node);
	context.begins(`clean restart of ${names.join(", ")}`);
	await Promise.all(names.map((name) => restartNode(name, context)));
}
async function rollingRestart(context) {
	const { all } = context.nodes;
	context.begins(`clean restart of ${all.map(({ name }) => name).join(", ")}, one after the other`);
	for (const { name, id } of all) {
		await untilMayStop(id, context);
		await restartNode(name, context);
	}
	await context.untilInSync();
}
async function untilMayStop(nodeId, context) {
	const admin = context.client.admin();
	let reasons = [];
	const isAllowed = async () => {
		const answer = await admin.mayStop(nodeId);
		reasons = answer.reasons;
		return answer.allowed;
	};
	try {
		await context.until(isAllowed, () => `node ${nodeId} to be allowed to stop (${reasons.join("; ")})`);
	} catch (error) {
		if (!(error instanceof MoldauError && error.code === "UNSUPPORTED_VERSION")) throw error;
		await context.untilInSync();
	}
}
async function restartNode(name, { nodes }) {
	await nodes.stop(name);
	await nodes.start(name);
	await nodes.untilReady(name);
}
// packages/verification/chaos/src/faults/inject.ts
async function inject(fault, context) {
	switch (fault.kind) {
		case "wait":
			context.begins("no fault");
			return await context.pause(fault.forMs);
		case "kill": return await kill(fault, context);
		case "restart": return await restart(fault, context);
		case "rolling-restart": return await rollingRestart(context);
		case "freeze": return await freeze(fault, context);
		case "cut":
		case "slow": return await disturbLinks(fault, context);
		case "reassign": return await reassign(context);
		case "flip-bits": return await flipBits(fault, context);
		case "wipe-disk": return await wipeDisk(fault, context);
		case "missing-directory": return await missingDirectory(fault, context);
		case "clock-jump": return await jumpClock(fault, context);
		case "disk-full": return await fillDisk(fault, context);
	}
}
// packages/verification/chaos/src/faults/victims.ts
async function victimsOf({ nodes: { all }, client }, victim, partitions) {
	const brokers = all.filter(({ role }) => role === "broker");
	const ledBy = ({ id }) => partitions.filter(({ leader }) => leader === id).length;
	const byLed = brokers.toSorted((one, other) => ledBy(one) - ledBy(other));
	switch (victim) {
		case "controller": return [(await activeAmong(all, client)).name];
		case "zone": {
			const { zone } = await activeAmong(all, client);
			return all.filter((node) => node.zone === zone).map(({ name }) => name);
		}
		case "all-brokers": return brokers.map(({ name }) => name);
		case "any": return only(all[Math.floor(Math.random() * all.length)]);
		case "leader": return only(byLed.at(-1));
		case "follower": return only(byLed[0]);
		default: return only(all.find(({ name }) => name === victim));
	}
}
async function activeAmong(nodes, client) {
	const active = await activeController(client);
	const node = nodes.find(({ id }) => id === active);
	if (node === void 0) throw new DevError(`the active controller ${active} is not among the nodes of the run`);
	return node;
}
function only(node) {
	assert(node !== void 0, "a victim must be a node of the cluster");
	return [node.name];
}
function inSync({ isr, replicas }) {
	return isr.length === replicas.length;
}
// packages/verification/chaos/src/leader-watch.ts
const POLL_MS$1 = 100;
const TIMEOUT_MS = 2e3;
async function watchLeaders(client, topics, history) {
	const told = /* @__PURE__ */ new Map();
	const look = async (timeoutMs) => {
		for (const [load, topic] of topics) {
			const leaders = (await partitionsOf(client, topic, timeoutMs)).map(({ leader }) => leader);
			if (told.get(load) === leaders.join()) continue;
			told.set(load, leaders.join());
			history.write({
				kind: "leaders",
				atMs: history.atMs,
				load,
				leaders
			});
		}
	};
	await look();
	let isClosed = false;
	const watching = (async () => {
		while (!isClosed) {
			await new Promise((resolve) => setTimeout(resolve, POLL_MS$1));
			try {
				await look(TIMEOUT_MS);
			} catch (error) {
				if (!(error instanceof MoldauError)) throw error;
			}
		}
	})();
	return { close: async () => {
		isClosed = true;
		await watching;
	} };
}
// packages/verification/chaos/src/waiting.ts
var StuckError = class extends Error {
	name = "StuckError";
};
const POLL_MS = 20;
const PATIENCE_MS = 6e4;
async function until(condition, what, signal, pollMs = POLL_MS) {
	const deadlineMs = performance.now() + PATIENCE_MS;
	while (!await condition()) {
		if (performance.now() > deadlineMs) throw new StuckError(`timed out after ${PATIENCE_MS / 1e3} s waiting for ${what()}`);
		await pause(pollMs, signal);
	}
}
async function pause(ms, signal) {
	try {
		await setTimeout$1(ms, void 0, { ...signal && { signal } });
	} catch (error) {
		if (signal?.aborted !== true) throw error;
		throw new MoldauError("ABORTED", "the run was interrupted");
	}
}
// packages/verification/chaos/src/workloads/administer.ts
const KEPT_EVERY = 2;
const UNKNOWN_OUTCOME = /* @__PURE__ */ new Set([
	"TIMED_OUT",
	"UNREACHABLE",
	"REQUEST_TIMED_OUT",
	"OUTCOME_UNKNOWN",
	"TOPIC_ALREADY_EXISTS",
	"UNKNOWN_TOPIC_OR_PARTITION"
]);
function administer({ intervalMs }, context) {
	const { client, history, load, topic: prefix, signal } = context;
	const admin = client.admin();
	let isOver = false;
	const change = async (topic, what) => {
		const write = (outcome) => history.write({
			kind: "topic",
			atMs: history.atMs,
			load,
			topic,
			change: what,
			outcome
		});
		try {
			if (what === "create") await admin.createTopics([{
				name: topic,
				partitions: 1,
				replicationFactor: 1
			}], { signal });
			else await admin.deleteTopics([topic], { signal });
			write("acknowledged");
			return true;
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			const { code, message } = error;
			write(UNKNOWN_OUTCOME.has(code) ? "unknown" : "refused");
			history.write({
				kind: "error",
				atMs: history.atMs,
				load,
				code,
				message: `${what} of ${topic}: ${message}`
			});
			return false;
		}
	};
	const working = (async () => {
		for (let number = 1; !isOver && !signal.aborted; number++) {
			if (await change(`${prefix}-${number}`, "create") && number % KEPT_EVERY !== 0) await change(`${prefix}-${number}`, "delete");
			if (!isOver && !signal.aborted) await pause(intervalMs);
		}
	})();
	return {
		gaps: void 0,
		finish: async () => {
			isOver = true;
			await working;
		},
		readBack: async () => {
			for (const topic of await admin.listTopics({ signal })) if (topic.startsWith(`${prefix}-`)) history.write({
				kind: "topic-found",
				load,
				topic
			});
		}
	};
}
// packages/verification/chaos/src/workloads/steady-load.ts
const TICK_MS = 2;
const CATCH_UP_TICKS_MAX = 50;
const WAITING_S_MAX = 20;
const FILLER = ".".repeat(100);
var SteadyLoad = class {
	#producer;
	#options;
	#timer;
	#startedAtMs = performance.now();
	#due = 0;
	#sent = 0;
	#settled = 0;
	constructor(producer, options) {
		this.#producer = producer;
		this.#options = options;
		this.#timer = setInterval(() => this.#tick(), TICK_MS);
	}
	async finish() {
		clearInterval(this.#timer);
		await this.#producer.flush();
		await this.#producer.close();
	}
	#tick() {
		const { recordsPerSecond, signal } = this.#options;
		if (signal?.aborted) {
			clearInterval(this.#timer);
			return;
		}
		const wanted = (performance.now() - this.#startedAtMs) / 1e3 * recordsPerSecond;
		this.#due = Math.max(this.#due, wanted - recordsPerSecond * TICK_MS * CATCH_UP_TICKS_MAX / 1e3);
		while (this.#due < wanted && this.#sent - this.#settled < recordsPerSecond * WAITING_S_MAX) {
			this.#due++;
			this.#send(this.#sent++);
		}
	}
	#send(number) {
		const { topic, keys, tombstoneEvery, gaps, onSettled } = this.#options;
		const key = `key-${number % keys}`;
		const sequence = Math.floor(number / keys);
		const isTombstone = tombstoneEvery !== void 0 && sequence % tombstoneEvery === tombstoneEvery - 1;
		const sentAtMs = performance.now();
		const settle = (outcome, error) => {
			this.#settled++;
			onSettled({
				key,
				sequence,
				outcome,
				isTombstone,
				tookMs: performance.now() - sentAtMs,
				error
			});
		};
		const record = {
			key,
			value: isTombstone ? null : FILLER,
			headers: { sequence: String(sequence) }
		};
		this.#producer.send(topic, record).then(({ partition, offset }) => {
			gaps.acknowledged(partition, performance.now());
			settle(offset < 0n ? { kind: "kept" } : {
				kind: "acknowledged",
				partition,
				offset
			});
		}, (error) => {
			if (!(error instanceof MoldauError)) throw error;
			settle({ kind: error.code === "OUTCOME_UNKNOWN" ? "unknown" : "refused" }, error);
		});
	}
};
function sequenceOf({ headers }) {
	const value = headers.find(({ name }) => name === "sequence")?.value;
	return value ? Number.parseInt(new TextDecoder().decode(value), 10) : NaN;
}
// packages/verification/chaos/src/workloads/read-back.ts
const CHECK_MS$1 = 20;
async function readBack(client, topic, onRecord, { signal, isolation } = {}) {
	try {
		var _usingCtx$2 = _usingCtx();
		const consumer = _usingCtx$2.a(client.consumer({
			assignments: [{
				topic,
				from: "earliest"
			}],
			key: string(),
			value: string(),
			...signal && { signal },
			...isolation && { isolation }
		}));
		const ends = (await consumer.endOffsets()).filter(({ offset }) => offset > 0n);
		const isAtEnd = () => ends.every(({ partition, offset }) => (consumer.position(topic, partition) ?? 0n) >= offset);
		let closing;
		const timer = setInterval(() => {
			if (isAtEnd()) closing ??= consumer.close();
		}, CHECK_MS$1);
		try {
			for await (const message of consumer) {
				const { partition, offset, key } = message;
				onRecord({
					partition,
					offset,
					key: key ?? "",
					sequence: sequenceOf(message)
				}, message);
			}
		} finally {
			clearInterval(timer);
			await closing;
		}
	} catch (_) {
		_usingCtx$2.e = _;
	} finally {
		await _usingCtx$2.d();
	}
}
// packages/verification/chaos/src/workloads/bank/ledger.ts
var Ledger = class {
	#half = /* @__PURE__ */ new Map();
	#sum;
	#transfers = 0;
	constructor(sum) {
		this.#sum = sum;
	}
	add({ transfer, amount }) {
		const other = this.#half.get(transfer);
		if (other === void 0) {
			this.#half.set(transfer, amount);
			return;
		}
		this.#half.delete(transfer);
		this.#sum += other + amount;
		this.#transfers++;
	}
	get state() {
		return {
			sum: this.#sum,
			transfers: this.#transfers,
			half: this.#half.size
		};
	}
};
// packages/verification/chaos/src/workloads/bank/sum-reader.ts
const SUM_MS = 500;
var SumReader = class {
	#consumer;
	#ledger;
	#timer;
	#running;
	#onSum;
	#onError;
	constructor(client, { topic, sum, signal }, events) {
		this.#consumer = client.consumer({
			assignments: [{
				topic,
				from: "earliest"
			}],
			key: string(),
			value: string(),
			signal
		});
		this.#ledger = new Ledger(sum);
		this.#onSum = events.onSum;
		this.#onError = events.onError;
		this.#timer = setInterval(() => this.#onSum(this.#ledger.state), SUM_MS);
		this.#running = this.#run();
	}
	get state() {
		return this.#ledger.state;
	}
	async close() {
		await this.#consumer.close();
		await this.#running;
		this.#onSum(this.#ledger.state);
	}
	async #run() {
		for (;;) try {
			for await (const message of this.#consumer) this.#ledger.add(postingOf(message));
			break;
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			if (error.code === "ABORTED") break;
			this.#onError(error);
		}
		clearInterval(this.#timer);
	}
};
function postingOf({ value, headers }) {
	const transfer = headers.find(({ name }) => name === "transfer")?.value ?? void 0;
	return {
		transfer: new TextDecoder().decode(transfer),
		amount: Number(value)
	};
}
// packages/verification/chaos/src/workloads/bank/teller.ts
const MISTAKE_EVERY = 5;
const AMOUNT_MAX = 100;
var Mistake = class extends Error {
	name = "Mistake";
};
var Teller = class {
	#client;
	#options;
	#running;
	#producer;
	#isOver = false;
	constructor(client, options) {
		this.#client = client;
		this.#options = options;
		this.#producer = this.#open();
		this.#running = this.#run();
	}
	async finish() {
		this.#isOver = true;
		await this.#running;
		await this.#producer.close();
	}
	#open() {
		const { topic, name } = this.#options;
		return this.#client.producer({
			transactionalId: `${topic}-${name}`,
			key: string(),
			value: string()
		});
	}
	async #run() {
		const { intervalMs, signal } = this.#options;
		for (let number = 0; !this.#isOver && !signal.aborted; number++) {
			const startedAtMs = performance.now();
			await this.#transfer(number);
			await pause(Math.max(0, startedAtMs + intervalMs - performance.now()));
		}
	}
	async #transfer(number) {
		const { name, accounts, onSettled } = this.#options;
		const from = Math.floor(Math.random() * accounts);
		const keys = [from, (from + 1 + Math.floor(Math.random() * (accounts - 1))) % accounts].map((account) => `${name}-account-${account}`);
		const startedAtMs = performance.now();
		const settle = (outcomes, error) => {
			const records = outcomes.map((outcome, index) => ({
				key: keys[index] ?? "",
				sequence: number,
				outcome
			}));
			onSettled(records, performance.now() - startedAtMs, error);
		};
		try {
			settle((await this.#write(keys, number)).map(({ partition, offset }) => ({
				kind: "acknowledged",
				partition,
				offset
			})));
		} catch (error) {
			if (error instanceof Mistake) settle(keys.map(() => ({ kind: "refused" })));
			else if (error instanceof MoldauError) {
				const kind = error.code === "OUTCOME_UNKNOWN" ? "unknown" : "refused";
				settle(keys.map(() => ({ kind })), error);
				if (error.code === "PRODUCER_FENCED") await this.#replaceProducer();
			} else throw error;
		}
	}
	async #write(keys, number) {
		const { name, topic } = this.#options;
		const amount = 1 + Math.floor(Math.random() * AMOUNT_MAX);
		const isMistake = number % MISTAKE_EVERY === 4;
		const amounts = [-amount, isMistake ? 2 * amount : amount];
		const headers = {
			sequence: String(number),
			transfer: `${name} ${number}`
		};
		return await this.#producer.transaction(async (transaction) => {
			const places = await Promise.all(keys.map((key, index) => transaction.send(topic, {
				key,
				value: String(amounts[index]),
				headers
			})));
			if (isMistake) throw new Mistake("the teller noticed its mistake");
			return places;
		});
	}
	async #replaceProducer() {
		await this.#producer.close();
		this.#producer = this.#open();
	}
};
// packages/verification/chaos/src/workloads/bank/bank.ts
const RECORDS = 2;
function bank(spec, context) {
	const { client, history, load, topic, signal } = context;
	const sum = sumOfAccounts(spec);
	const gaps = new AckGaps(spec.partitions, performance.now());
	let committed = 0;
	let aborted = 0;
	const onSettled = (records, tookMs, error) => {
		for (const { key, sequence, outcome } of records) {
			const { partition, offset } = outcome.kind === "acknowledged" ? outcome : {
				partition: -1,
				offset: -1n
			};
			if (outcome.kind === "acknowledged") gaps.acknowledged(partition, performance.now());
			const place = {
				partition,
				offset: Number(offset),
				tookMs: tenths(tookMs)
			};
			history.write({
				kind: "sent",
				atMs: history.atMs,
				load,
				key,
				sequence,
				outcome: outcome.kind,
				...place
			});
		}
		if (records.every(({ outcome }) => outcome.kind === "acknowledged")) committed++;
		if (records.every(({ outcome }) => outcome.kind === "refused")) aborted++;
		if (error) writeError(error);
	};
	const writeError = ({ code, message }) => history.write({
		kind: "error",
		atMs: history.atMs,
		load,
		code,
		message
	});
	const writeSum = (reader, state) => history.write({
		kind: "sum",
		atMs: history.atMs,
		load,
		reader,
		...state
	});
	const intervalMs = 1e3 * RECORDS * spec.tellers / spec.recordsPerSecond;
	const tellers = Array.from({ length: spec.tellers }, (_, index) => new Teller(client, {
		name: `teller-${index + 1}`,
		topic,
		accounts: spec.accounts,
		intervalMs,
		signal,
		onSettled
	}));
	const readers = Array.from({ length: spec.readers }, (_, index) => {
		const onSum = (state) => writeSum(`reader-${index + 1}`, state);
		return new SumReader(client, {
			topic,
			sum,
			signal
		}, {
			onSum,
			onError: writeError
		});
	});
	let gapMs = 0;
	return {
		gaps,
		finish: async () => {
			await Promise.all(tellers.map((teller) => teller.finish()));
			gapMs = Math.max(...gaps.longestMs(performance.now()));
			const isBehind = () => readers.some(({ state }) => state.half > 0 || state.transfers < committed);
			try {
				await until(() => !isBehind(), () => `the readers of ${topic} to get both records of all ${committed} transfers`, signal);
			} finally {
				await Promise.all(readers.map((reader) => reader.close()));
			}
		},
		readBack: async () => {
			const ledger = new Ledger(sum);
			await readBack(client, topic, ({ partition, offset, key, sequence }, message) => {
				history.write({
					kind: "found",
					load,
					partition,
					offset: Number(offset),
					key,
					sequence
				});
				ledger.add(postingOf(message));
			}, { signal });
			writeSum("last reader", ledger.state);
			history.write({
				kind: "transactions",
				load,
				committed,
				aborted,
				gapMs: Math.round(gapMs)
			});
		}
	};
}
// packages/verification/chaos/src/workloads/group-member.ts
const COMMIT_INTERVAL_MS = 250;
const SESSION_MS = 6e3;
const HEARTBEAT_MS = 1e3;
const NOT_MINE = /* @__PURE__ */ new Set(["ILLEGAL_GENERATION", "UNKNOWN_MEMBER_ID"]);
var GroupMember = class {
	#name;
	#context;
	#onRead;
	#positions = /* @__PURE__ */ new Map();
	#running;
	#consumer;
	#isClosed = false;
	constructor(name, context, onRead) {
		this.#name = name;
		this.#context = context;
		this.#onRead = onRead;
		this.#running = this.#run();
	}
	async close() {
		this.#isClosed = true;
		await this.#consumer?.close();
		await this.#running;
	}
	async #run() {
		const { history, load, signal } = this.#context;
		while (!this.#isClosed && !signal.aborted) {
			this.#positions.clear();
			const consumer = this.#join();
			this.#consumer = consumer;
			try {
				await this.#read(consumer);
			} catch (error) {
				if (!(error instanceof MoldauError)) throw error;
				const { code, message } = error;
				if (code !== "ABORTED") history.write({
					kind: "error",
					atMs: history.atMs,
					load,
					code,
					message: `${this.#name}: ${message}`
				});
			} finally {
				await consumer.close();
			}
		}
	}
	#join() {
		const { client, topic, history, load, signal } = this.#context;
		return client.consumer({
			group: `${topic}-group`,
			topics: [topic],
			key: string(),
			value: string(),
			autoCommit: false,
			sessionTimeoutMs: SESSION_MS,
			heartbeatIntervalMs: HEARTBEAT_MS,
			signal,
			listener: {
				onAssigned: (partitions) => {
					for (const { partition } of partitions) {
						this.#positions.delete(partition);
						history.write({
							kind: "assigned",
							load,
							member: this.#name,
							partition
						});
					}
				},
				onRevoked: async (partitions) => await this.#commit(partitions.map(({ partition }) => partition)),
				onLost: (partitions) => {
					for (const { partition } of partitions) this.#positions.delete(partition);
				}
			}
		});
	}
	async #read(consumer) {
		let committedAtMs = performance.now();
		for await (const { messages } of consumer.batches()) {
			for (const message of messages) this.#polled(message);
			if (performance.now() - committedAtMs < COMMIT_INTERVAL_MS) continue;
			await this.#commit([...this.#positions.keys()]);
			committedAtMs = performance.now();
		}
	}
	#polled(message) {
		const { history, load } = this.#context;
		const { partition, offset, key } = message;
		const sequence = sequenceOf(message);
		const record = {
			load,
			member: this.#name,
			partition,
			offset: Number(offset),
			key: key ?? "",
			sequence
		};
		history.write({
			kind: "polled",
			...record
		});
		this.#positions.set(partition, offset + 1n);
		this.#onRead(partition, offset + 1n);
	}
	async #commit(partitions) {
		const { topic, history, load } = this.#context;
		const offsets = partitions.flatMap((partition) => {
			const offset = this.#positions.get(partition);
			return offset === void 0 ? [] : [{
				topic,
				partition,
				offset
			}];
		});
		if (offsets.length === 0) return;
		for (const { partition } of offsets) this.#positions.delete(partition);
		try {
			await this.#consumer?.commit(offsets);
		} catch (error) {
			if (error instanceof MoldauError && NOT_MINE.has(error.code)) return;
			throw error;
		}
		for (const { partition, offset } of offsets) history.write({
			kind: "committed",
			load,
			member: this.#name,
			partition,
			offset: Number(offset)
		});
	}
};
// packages/verification/chaos/src/workloads/kafka/java-command.ts
const KAFKA_SENDER = new URL("KafkaSender.java", import.meta.url);
const KAFKA_PROCESSOR = new URL("KafkaProcessor.java", import.meta.url);
const JARS = [`org.apache.kafka:kafka-clients:${KAFKA_VERSION}`, "org.slf4j:slf4j-simple:1.7.36"];
const JAVA_OPTIONS = [
	"-Xmx256m",
	"-XX:TieredStopAtLevel=1",
	"-Dorg.slf4j.simpleLogger.defaultLogLevel=off"
];
async function javaArguments(program, argv, { client, signal }) {
	const { brokers } = await client.admin().describeCluster();
	const bootstrap = brokers.map(({ kafkaAddress }) => kafkaAddress).filter((address) => address !== "");
	if (bootstrap.length === 0) throw new DevError("no broker has a listener for Kafka clients");
	const classPath = await installedJars({
		name: "kafka-clients",
		packages: JARS,
		signal
	});
	return [
		...JAVA_OPTIONS,
		"-cp",
		classPath,
		fileURLToPath(program),
		bootstrap.join(","),
		...argv
	];
}
// packages/verification/chaos/src/workloads/kafka/kafka-producer.ts
const ACKNOWLEDGED = /^(\d+) (\d+) (-?\d+)$/;
const PROCESS_ENDED = "the process of Kafka’s producer has ended";
var KafkaProducer = class KafkaProducer {
	#child;
	#waiting = /* @__PURE__ */ new Map();
	#sent = 0;
	#hasEnded = false;
	#flushed;
	constructor(child) {
		this.#child = child;
		createInterface({ input: child.stdout }).on("line", (line) => this.#settle(line));
		child.stdin.on("error", () => void 0);
		child.on("error", () => void 0);
		child.on("close", () => {
			this.#hasEnded = true;
			for (const number of this.#waiting.keys()) this.#settle(`${number} ${PROCESS_ENDED}`);
		});
	}
	static async open(client, topic, signal) {
		const argv = await javaArguments(KAFKA_SENDER, [topic], {
			client,
			signal
		});
		const child = spawn("java", argv, {
			detached: true,
			stdio: [
				"pipe",
				"pipe",
				"inherit"
			],
			signal,
			killSignal: "SIGKILL"
		});
		endsWithUs(child);
		return new KafkaProducer(child);
	}
	send(_topic, { key, value, headers }) {
		if (this.#hasEnded) return Promise.reject(new MoldauError("CLOSED", PROCESS_ENDED));
		const number = this.#sent++;
		this.#child.stdin.write(`${[
			number,
			key,
			headers.sequence,
			...value === null ? [] : [value]
		].join("	")}\n`);
		return new Promise((resolve, reject) => this.#waiting.set(number, {
			resolve,
			reject
		}));
	}
	async flush() {
		if (this.#waiting.size === 0) return;
		await new Promise((resolve) => {
			this.#flushed = resolve;
		});
	}
	async close() {
		this.#child.stdin.end();
		if (!this.#hasEnded) await once(this.#child, "close");
	}
	#settle(line) {
		const [, , partition, offset = ""] = ACKNOWLEDGED.exec(line) ?? [];
		const number = Number.parseInt(line, 10);
		const waiting = this.#waiting.get(number);
		this.#waiting.delete(number);
		if (partition !== void 0) waiting?.resolve({
			partition: Number(partition),
			offset: BigInt(offset)
		});
		else waiting?.reject(new MoldauError("OUTCOME_UNKNOWN", line));
		if (this.#waiting.size === 0) this.#flushed?.();
	}
};
// packages/verification/chaos/src/workloads/produce.ts
async function produce({ partitions, recordsPerSecond, keys, client: kind }, { client, history, load, topic, signal }, options = {}) {
	const producer = await openProducer(kind, {
		client,
		topic,
		signal
	});
	const gaps = new AckGaps(partitions, performance.now());
	const onSettled = ({ key, sequence, outcome, isTombstone, tookMs, error }) => {
		const { atMs } = history;
		const { partition, offset } = outcome.kind === "acknowledged" ? outcome : {
			partition: -1,
			offset: -1
		};
		history.write({
			kind: "sent",
			atMs,
			load,
			key,
			sequence,
			outcome: outcome.kind,
			partition,
			offset: Number(offset),
			tookMs: tenths(tookMs),
			...isTombstone && { isTombstone }
		});
		if (error) history.write({
			kind: "error",
			atMs,
			load,
			code: error.code,
			message: error.message
		});
	};
	const steady = new SteadyLoad(producer, {
		topic,
		recordsPerSecond,
		keys,
		gaps,
		onSettled,
		signal,
		...options
	});
	return {
		gaps,
		finish: () => steady.finish(),
		readBack: () => readBack(client, topic, ({ partition, offset, key, sequence }) => history.write({
			kind: "found",
			load,
			partition,
			offset: Number(offset),
			key,
			sequence
		}), { signal })
	};
}
async function openProducer(kind, { client, topic, signal }) {
	if (kind === "kafka") return await KafkaProducer.open(client, topic, signal);
	return client.producer({
		key: string(),
		value: string()
	});
}
// packages/verification/chaos/src/workloads/group.ts
async function group(spec, context) {
	const { client, topic, signal } = context;
	const produced = await produce(spec, context);
	const read = /* @__PURE__ */ new Map();
	const onRead = (partition, offset) => {
		if (offset > (read.get(partition) ?? 0n)) read.set(partition, offset);
	};
	const members = Array.from({ length: spec.members }, (_, index) => `member-${index + 1}`).map((name) => new GroupMember(name, context, onRead));
	return {
		gaps: produced.gaps,
		finish: async () => {
			await produced.finish();
			const partitions = Array.from({ length: spec.partitions }, (_, partition) => partition);
			const ends = await client.admin().listOffsets(partitions.map((partition) => ({
				topic,
				partition,
				at: "latest"
			})));
			const behind = () => ends.filter(({ partition, offset }) => (read.get(partition) ?? 0n) < offset).map(({ partition }) => partition);
			try {
				await until(() => behind().length === 0, () => `the group to read partitions ${behind()} of ${topic} to their end`, signal);
			} finally {
				await Promise.all(members.map((member) => member.close()));
			}
		},
		readBack: () => produced.readBack()
	};
}
// packages/verification/chaos/src/processor-command.ts
const PROCESSOR = path.join(import.meta.dirname, "processor", `main${path.extname(import.meta.filename)}`);
async function processorCommand(kind, { input, output }, context) {
	if (kind === "kafka") return {
		program: "java",
		argv: await javaArguments(KAFKA_PROCESSOR, [input, output], context)
	};
	const { bootstrap, security } = context;
	return {
		program: process$1.execPath,
		argv: [
			PROCESSOR,
			bootstrap.join(","),
			input,
			output
		],
		security
	};
}
// packages/verification/chaos/src/workloads/pipeline/output-watch.ts
const REPORT_MS = 200;
var OutputWatch = class {
	gaps;
	#consumer;
	#events;
	#timer;
	#running;
	#count = 0;
	#counts;
	constructor(client, { topic, partitions, signal }, events) {
		this.gaps = new AckGaps(partitions, performance.now());
		this.#events = events;
		this.#counts = Array.from({ length: partitions }, () => 0);
		this.#timer = setInterval(() => this.#report(), REPORT_MS);
		this.#consumer = client.consumer({
			assignments: [{
				topic,
				from: "earliest"
			}],
			key: string(),
			value: string(),
			signal
		});
		this.#running = this.#run();
	}
	get count() {
		return this.#count;
	}
	async close() {
		await this.#consumer.close();
		await this.#running;
		this.#report();
	}
	#report() {
		if (this.#counts.every((count) => count === 0)) return;
		this.#events.onVisible(this.#counts);
		this.#counts = this.#counts.map(() => 0);
	}
	async #run() {
		for (;;) try {
			for await (const { partition } of this.#consumer) {
				this.#count++;
				this.#counts[partition] = (this.#counts[partition] ?? 0) + 1;
				this.gaps.acknowledged(partition, performance.now());
			}
			break;
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			if (error.code === "ABORTED") break;
			this.#events.onError(error);
		}
		clearInterval(this.#timer);
	}
};
// packages/verification/chaos/src/workloads/pipeline/processor-process.ts
const STOP_MS = 2e4;
var ProcessorProcess = class {
	name;
	#command;
	#onError;
	#child;
	#exited = Promise.resolve();
	constructor(name, command, onError) {
		this.name = name;
		this.#command = command;
		this.#onError = onError;
	}
	start() {
		const { program, argv, security } = this.#command;
		const child = spawn(program, argv, {
			detached: true,
			stdio: [
				"ignore",
				"pipe",
				"inherit",
				security ? "ipc" : "ignore"
			],
			serialization: "advanced"
		});
		if (security) shareSecurity(child, security);
		endsWithUs(child);
		this.#child = child;
		createInterface({ input: present(child.stdout ?? void 0, "the output is a pipe") }).on("line", (line) => {
			const [code = ""] = line.split(" ", 1);
			this.#onError(code, `${this.name}: ${line.slice(code.length + 1)}`);
		});
		child.once("error", (error) => this.#onError("PROCESS_FAILED", `${this.name}: ${error.message}`));
		this.#exited = new Promise((resolve) => {
			child.once("close", (code, signal) => {
				if (this.#child === child) this.#onError("PROCESS_FAILED", `${this.name} ended by itself: ${signal ?? `exit code ${code}`}`);
				resolve();
			});
		});
	}
	async kill() {
		await this.#end("SIGKILL");
	}
	async stop() {
		const child = this.#child;
		const timer = setTimeout(() => child?.kill("SIGKILL"), STOP_MS);
		await this.#end("SIGTERM");
		clearTimeout(timer);
	}
	async #end(signal) {
		const child = this.#child;
		this.#child = void 0;
		child?.kill(signal);
		await this.#exited;
	}
};
// packages/verification/chaos/src/workloads/pipeline/random-kills.ts
const DOWN_MS = 500;
var RandomKills = class {
	#ending = new AbortController();
	#running;
	constructor(processors, { everyMs, onKill }) {
		this.#running = everyMs === 0 ? Promise.resolve() : this.#run(processors, everyMs, onKill);
	}
	async stop() {
		this.#ending.abort();
		await this.#running;
	}
	async #run(processors, everyMs, onKill) {
		const { signal } = this.#ending;
		for (;;) {
			await pause(Math.random() * 2 * everyMs, signal).catch(() => void 0);
			const processor = processors[Math.floor(Math.random() * processors.length)];
			if (signal.aborted || processor === void 0) return;
			onKill(processor.name);
			await processor.kill();
			await pause(DOWN_MS);
			processor.start();
		}
	}
};
// packages/verification/chaos/src/workloads/pipeline/transaction-counter.ts
var TransactionCounter = class {
	#committed = /* @__PURE__ */ new Set();
	#aborted = /* @__PURE__ */ new Set();
	committed(message) {
		this.#committed.add(nameOf(message));
	}
	written(message) {
		const name = nameOf(message);
		if (!this.#committed.has(name)) this.#aborted.add(name);
	}
	get counts() {
		return {
			committed: this.#committed.size,
			aborted: this.#aborted.size
		};
	}
};
function nameOf({ headers }) {
	return new TextDecoder().decode(headers.find(({ name }) => name === "transaction")?.value ?? void 0);
}
// packages/verification/chaos/src/workloads/pipeline/pipeline.ts
function outputTopic(topic) {
	return `${topic}-output`;
}
async function pipeline(spec, context) {
	const { client, history, load, topic: input, signal } = context;
	const output = outputTopic(input);
	const onError = (code, message) => history.write({
		kind: "error",
		atMs: history.atMs,
		load,
		code,
		message
	});
	const command = await processorCommand(spec.client, {
		input,
		output
	}, context);
	const processors = Array.from({ length: spec.processors }, (_, index) => {
		const name = `processor-${index + 1}`;
		return new ProcessorProcess(name, {
			...command,
			argv: [...command.argv, `${input}-${name}`]
		}, onError);
	});
	const watch = new OutputWatch(client, {
		topic: output,
		partitions: spec.partitions,
		signal
	}, {
		onVisible: (counts) => history.write({
			kind: "visible",
			atMs: history.atMs,
			load,
			counts
		}),
		onError: ({ code, message }) => onError(code, `reader of the outputs: ${message}`)
	});
	const stopAll = async () => {
		await Promise.all(processors.map((processor) => processor.stop()));
	};
	for (const processor of processors) processor.start();
	const kills = new RandomKills(processors, {
		everyMs: spec.killEveryMs,
		onKill: (processor) => history.write({
			kind: "killed",
			atMs: history.atMs,
			load,
			processor
		})
	});
	const killAll = async () => {
		await kills.stop();
		await Promise.all(processors.map((processor) => processor.kill()));
	};
	signal.addEventListener("abort", () => void killAll(), { once: true });
	const produced = await produce(spec, context);
	let gapMs = 0;
	return {
		gaps: watch.gaps,
		finish: async () => {
			await produced.finish();
			await kills.stop();
			try {
				const inputs = await countRecords(spec, context);
				await until(() => watch.count >= inputs, () => `${inputs - watch.count} of ${inputs} outputs of ${input}`, signal);
			} finally {
				gapMs = Math.max(...watch.gaps.longestMs(performance.now()));
				await Promise.all([stopAll(), watch.close()]);
			}
		},
		readBack: async () => {
			await produced.readBack();
			const counter = new TransactionCounter();
			await readBack(client, output, ({ partition, offset, key, sequence }, message) => {
				history.write({
					kind: "output",
					load,
					partition,
					offset: Number(offset),
					key,
					sequence
				});
				counter.committed(message);
			}, { signal });
			await readBack(client, output, (_, message) => counter.written(message), {
				signal,
				isolation: "read-uncommitted"
			});
			history.write({
				kind: "transactions",
				load,
				...counter.counts,
				gapMs: Math.round(gapMs)
			});
		}
	};
}
async function countRecords({ partitions }, { client, topic }) {
	return (await client.admin().listOffsets(Array.from({ length: partitions }, (_, partition) => ({
		topic,
		partition,
		at: "latest"
	})))).reduce((sum, { offset }) => sum + Number(offset), 0);
}
// packages/verification/chaos/src/workloads/start-workload.ts
const TOMBSTONE_EVERY = 5;
async function startWorkload(spec, context) {
	switch (spec.kind) {
		case "produce": return await produce(spec, context);
		case "compaction": return await produce(spec, context, { tombstoneEvery: TOMBSTONE_EVERY });
		case "group": return await group(spec, context);
		case "pipeline": return await pipeline(spec, context);
		case "bank": return bank(spec, context);
		case "admin": return administer(spec, context);
		default: return unreachable(spec);
	}
}
function topicsOf({ kind }, topic) {
	if (kind === "admin") return [];
	return kind === "pipeline" ? [topic, outputTopic(topic)] : [topic];
}
function topicConfigs(spec) {
	return {
		..."segmentBytes" in spec && spec.segmentBytes > 0 && { "segment.bytes": String(spec.segmentBytes) },
		...spec.kind === "compaction" && {
			"cleanup.policy": "compact",
			"min.cleanable.dirty.ratio": "0.01"
		}
	};
}
// packages/verification/chaos/src/run-scenario.ts
async function runScenario$1(scenario, context) {
	try {
		var _usingCtx$1 = _usingCtx();
		const { bootstrap, security, topicPrefix, history, signal } = context;
		const connect = (clientId) => createClient({
			bootstrap,
			...security,
			clientId,
			logger: pinoLogger({ level: "error" })
		});
		const client = _usingCtx$1.a(connect("chaos"));
		const observer = _usingCtx$1.a(connect("chaos-observer"));
		const topics = scenario.workloads.map(({ kind }, index) => `${topicPrefix}-${kind}-${index + 1}`);
		history.write({
			kind: "run",
			format: 1,
			scenario,
			startedAt: Date.now(),
			topics
		});
		const loaded = /* @__PURE__ */ new Map();
		const created = [];
		for (const [load, spec] of scenario.workloads.entries()) {
			if (spec.kind === "admin") continue;
			const { partitions, replicationFactor } = spec;
			const first = topics[load] ?? "";
			for (const name of topicsOf(spec, first)) {
				await ensureTopic(client, {
					name,
					partitions,
					replicationFactor,
					configs: topicConfigs(spec)
				});
				created.push(name);
			}
			loaded.set(load, first);
		}
		const watch = await watchLeaders(observer, loaded, history);
		const workloads = await Promise.all(scenario.workloads.map((spec, load) => startWorkload(spec, {
			client,
			bootstrap,
			security,
			history,
			load,
			topic: topics[load] ?? "",
			signal
		})));
		const run = {
			...context,
			observer,
			topics: created,
			workloads
		};
		try {
			await untilHeard(run, "the start");
			for (const { gaps } of workloads) gaps?.reset();
			const endMs = performance.now() + scenario.durationMs;
			for (let cycle = 1; cycle <= scenario.cycles || performance.now() < endMs; cycle++) for (const fault of scenario.faults) {
				await pause(scenario.quietMs, signal);
				await doFault(fault, run);
			}
		} catch (error) {
			writeStuck(error, history);
		}
		await finish(workloads, history);
		await watch.close();
		for (const workload of workloads) await workload.readBack();
		history.write({
			kind: "end",
			atMs: history.atMs
		});
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
async function finish(workloads, history) {
	await Promise.all(workloads.map(async (workload) => {
		try {
			await workload.finish();
		} catch (error) {
			writeStuck(error, history);
		}
	}));
}
function writeStuck(error, history) {
	if (!(error instanceof StuckError || error instanceof DevError || error instanceof MoldauError) || error instanceof MoldauError && error.code === "ABORTED") throw error;
	history.write({
		kind: "stuck",
		atMs: history.atMs,
		message: error.message
	});
}
async function doFault(fault, run) {
	const { nodes, cluster, links, history, signal, observer, topics } = run;
	const name = faultName(fault);
	const write = (phase, detail) => history.write({
		kind: "fault",
		atMs: history.atMs,
		phase,
		name,
		detail
	});
	const context = {
		get nodes() {
			assert(nodes !== void 0, "a fault of nodes needs access to them", { fault: name });
			return nodes;
		},
		get cluster() {
			assert(cluster !== void 0, "this fault needs a cluster that the run started", { fault: name });
			return cluster;
		},
		client: observer,
		links,
		topics,
		victims: async (victim) => await victimsOf(context, victim, await partitionsOf(observer, topics[0] ?? "")),
		begins: (detail) => write("begins", detail),
		repairs: (detail) => write("repairs", detail),
		untilHeard: () => untilHeard(run, name),
		untilInSync: () => until(async () => (await Promise.all(topics.map((topic) => partitionsOf(observer, topic)))).flat().every(inSync), () => `all replicas to be in sync after ${name}`, signal),
		until: (condition, what) => until(condition, what, signal),
		pause: (ms) => pause(ms, signal)
	};
	await inject(fault, context);
	await context.untilHeard();
	await context.untilInSync();
	write("over", "");
}
async function untilHeard({ workloads, signal }, event) {
	const sinceMs = performance.now();
	const silent = () => workloads.flatMap(({ gaps }, load) => (gaps?.silentSince(sinceMs) ?? []).map((partition) => `${partition} of workload ${load + 1}`));
	await until(() => silent().length === 0, () => `records on partitions ${silent().join(", ")} after ${event}`, signal);
}
// packages/verification/chaos/src/chaos.ts
const HISTORY_FILE = "history.jsonl";
async function runChaos(options) {
	const { scenario, bootstrap, security = {}, nodes, directory, signal, note } = options;
	if ((security.tls || security.sasl) && scenario.workloads.some((each) => "client" in each && each.client === "kafka")) throw new DevUsageError("workloads with the client kafka cannot use TLS or a login: give them the client moldau");
	mkdirSync(directory, { recursive: true });
	const historyFile = path.join(directory, HISTORY_FILE);
	const progress = new Progress(scenario, note);
	const history = new HistoryWriter(historyFile, (entry) => progress.add(entry));
	const work = (ground) => runScenario$1(scenario, {
		...ground,
		history,
		signal
	});
	if (bootstrap) {
		await onNamedCluster({
			bootstrap,
			security,
			nodes
		}, note, work);
		history.close();
		return checkChaos(historyFile);
	}
	const data = mkdtempSync(path.join(tmpdir(), "moldau-chaos-"));
	let isWell = false;
	try {
		await onOwnCluster(scenario, {
			data,
			note
		}, work);
		history.close();
		const outcome = checkChaos(historyFile);
		isWell = outcome.verdict.checks.every(({ result }) => result === "kept" || result === "told");
		return outcome;
	} finally {
		if (isWell || signal.aborted) rmSync(data, { recursive: true });
		else note(`logs and data of the nodes: ${data}`);
	}
}
function checkChaos(historyFile) {
	if (!statSync(historyFile, { throwIfNoEntry: false })?.isFile()) throw new DevUsageError(`there is no file ${historyFile}`);
	const verdict = judge(new HistoryReader(historyFile));
	const { dir, name } = path.parse(historyFile);
	const reportFile = path.join(dir, `${name}.html`);
	writeFileSync(reportFile, reportPage(verdict));
	return {
		verdict,
		historyFile,
		reportFile
	};
}
var Progress = class {
	#counter = new FigureCounter();
	#ofTotal;
	#note;
	constructor({ cycles, durationMs, faults }, note) {
		this.#ofTotal = durationMs > 0 ? "" : `/${cycles * faults.length}`;
		this.#note = note;
	}
	add(entry) {
		this.#counter.add(entry);
		if (entry.kind === "stuck") this.#note(entry.message);
		if (entry.kind !== "fault" || entry.phase !== "over") return;
		const { faults } = this.#counter.figures();
		const last = faults.at(-1);
		if (!last) return;
		const afterwards = last.repairsMs === void 0 ? "" : `, ${last.repairGapMs.toFixed(0)} ms during the repair`;
		this.#note(`${faults.length}${this.#ofTotal}  ${last.detail}: longest gap ${last.gapMs.toFixed(0)} ms${afterwards}`);
	}
};
// packages/verification/chaos/src/nodes/command.ts
const COMMAND_MS_MAX = 6e5;
const CHECK_MS = 500;
function runCommand(program, argv) {
	return runTool({
		program,
		argv,
		deadlineMs: COMMAND_MS_MAX,
		signal: new AbortController().signal
	});
}
async function untilPasses(what, check, signal) {
	let reason = "";
	const passes = async () => {
		try {
			await check();
			return true;
		} catch (error) {
			if (!(error instanceof DevError)) throw error;
			reason = error.message;
			return false;
		}
	};
	await until(passes, () => `${what}: ${reason}`, signal, CHECK_MS);
}
// packages/verification/chaos/src/nodes/nodes.ts
function controllersFirst(nodes) {
	const rank = ({ role }) => role === "controller" ? 0 : 1;
	return nodes.toSorted((one, other) => rank(one) - rank(other) || one.id - other.id);
}
// packages/verification/chaos/src/nodes/compose-nodes.ts
const ZONE_LABEL$1 = "moldau.zone";
const docker = (...argv) => runCommand("docker", argv);
async function composeNodes(project, signal) {
	const all = await findNodes$1(project);
	const node = (name) => {
		const found = all.find((each) => each.name === name);
		assert(found !== void 0, "a fault must name a node of the project", { name });
		return found;
	};
	const command = (verb) => async (name) => void await docker(verb, node(name).container.Id);
	const reconnections = [];
	const canWipe = all.every(({ role, directories }) => role === "controller" || directories !== void 0);
	return {
		all,
		whereIs: (name) => `container ${node(name).container.Name.slice(1)}`,
		kill: command("kill"),
		stop: command("stop"),
		start: command("start"),
		freeze: command("pause"),
		thaw: command("unpause"),
		untilReady: (name) => untilPasses(`${name} to be ready`, () => docker("exec", ...healthCheck(node(name).container)), signal),
		wipe: canWipe ? (name) => wipe(node(name)) : void 0,
		disconnect: async (names) => {
			const others = all.filter(({ name }) => !names.includes(name));
			const shared = new Set(others.flatMap(({ container }) => Object.keys(container.NetworkSettings.Networks)));
			for (const { Id, NetworkSettings } of names.map((name) => node(name).container)) for (const [network, endpoint] of Object.entries(NetworkSettings.Networks)) {
				if (!shared.has(network)) continue;
				await docker("network", "disconnect", network, Id);
				reconnections.push([
					"network",
					"connect",
					...endpointOptions(endpoint),
					network,
					Id
				]);
			}
		},
		reconnect: async () => {
			for (const argv of reconnections.splice(0)) await docker(...argv);
		}
	};
}
async function findNodes$1(project) {
	const labels = [`com.docker.compose.project=${project}`, "com.docker.compose.oneoff=False"];
	const ids = (await docker("ps", "--all", "--quiet", ...labels.map((label) => `--filter=label=${label}`))).split("\n").filter((id) => id !== "");
	const nodes = (ids.length === 0 ? [] : JSON.parse(await docker("inspect", ...ids))).flatMap((container) => nodeOf(container) ?? []);
	if (nodes.length === 0) throw new DevError(`the Compose project ${project} has no container with MOLDAU_NODE_ID and MOLDAU_PROCESS_ROLES`, { hint: "docker compose ls lists the projects" });
	for (const { name, container } of nodes) {
		if (container.State.Status !== "running") throw new DevError(`${name} is ${container.State.Status}: a run needs a cluster whose nodes all run`);
		healthCheck(container);
	}
	return controllersFirst(nodes);
}
function nodeOf(container) {
	const { Env, Labels } = container.Config;
	const setting = (name) => {
		const prefix = `MOLDAU_${name}=`;
		return Env?.find((entry) => entry.startsWith(prefix))?.slice(prefix.length);
	};
	const [id, roles] = [setting("NODE_ID"), setting("PROCESS_ROLES")];
	if (id === void 0 || roles === void 0) return void 0;
	const role = roles.includes("broker") ? "broker" : "controller";
	const [logs, own] = [setting("LOG_DIRS"), setting("METADATA_LOG_DIR")];
	return {
		name: `${role}-${Number(id)}`,
		role,
		id: Number(id),
		zone: setting("BROKER_RACK") ?? Labels[ZONE_LABEL$1],
		container,
		directories: logs && own ? [...logs.split(",").map((each) => each.trim()), path.posix.join(own.trim(), "metadata")] : void 0
	};
}
function healthCheck({ Id, Name, Config }) {
	const [kind, ...argv] = Config.Healthcheck?.Test ?? [];
	if (kind === "CMD") return [Id, ...argv];
	if (kind === "CMD-SHELL") return [
		Id,
		"sh",
		"-c",
		...argv
	];
	throw new DevError(`the container ${Name.slice(1)} has no health check, so a run cannot tell when it is ready`);
}
async function wipe({ container, directories = [] }) {
	const { Id, Image, Config } = container;
	const options = [
		"--rm",
		"--network=none",
		`--volumes-from=${Id}`,
		`--user=${Config.User}`,
		"--entrypoint=find"
	];
	await docker("run", ...options, Image, ...directories, "-mindepth", "1", "-delete");
}
function endpointOptions({ Aliases, IPAMConfig }) {
	return [
		...(Aliases ?? []).map((alias) => `--alias=${alias}`),
		...IPAMConfig?.IPv4Address ? [`--ip=${IPAMConfig.IPv4Address}`] : [],
		...IPAMConfig?.IPv6Address ? [`--ip6=${IPAMConfig.IPv6Address}`] : []
	];
}
// packages/verification/chaos/src/nodes/kubernetes-nodes.ts
const ZONE_LABEL = "topology.kubernetes.io/zone";
const READ_NODE_FILE = "cat \"${MOLDAU_METADATA_LOG_DIR:-/var/lib/moldau}/node.json\"";
const KILL_SOON = "(sleep 1; kill -KILL \"$0\") >/dev/null 2>&1 &";
async function kubernetesNodes(release, { withZones, signal }) {
	const kubectl = (...argv) => runCommand("kubectl", [
		`--context=${release.context}`,
		`--namespace=${release.namespace}`,
		...argv
	]);
	const all = await findNodes(kubectl, release, withZones ? await zonesOfMachines(kubectl) : /* @__PURE__ */ new Map());
	const podOf = (name) => {
		const found = all.find((each) => each.name === name);
		assert(found !== void 0, "a fault must name a node of the release", { name });
		return found.pod;
	};
	const statusNow = async (name) => statusOf(JSON.parse(await kubectl("get", "pod", podOf(name).metadata.name, "--output=json")));
	const withPid = async (name, script) => {
		const { pid } = await nodeFileOf(kubectl, podOf(name));
		await inPod(kubectl, podOf(name), [script, String(pid)]);
	};
	return {
		all,
		whereIs: (name) => `pod ${podOf(name).metadata.name}`,
		kill: async (name) => {
			const before = await statusNow(name);
			await withPid(name, KILL_SOON);
			const hasEnded = async () => {
				const now = await statusNow(name);
				if (now?.state.running && now.containerID === before?.containerID) throw new DevError("it still runs");
			};
			await untilPasses(`${name} to end`, hasEnded, signal);
		},
		stop: async (name) => void await kubectl("delete", "pod", podOf(name).metadata.name),
		start: () => Promise.resolve(),
		untilReady: (name) => untilPasses(`${name} to be ready`, async () => requireReady(name, await statusNow(name)), signal),
		freeze: (name) => withPid(name, "kill -STOP \"$0\""),
		thaw: (name) => withPid(name, "kill -CONT \"$0\"")
	};
}
async function findNodes(kubectl, { name: release, namespace }, zones) {
	const selector = `--selector=app.kubernetes.io/instance=${release}`;
	const { items } = JSON.parse(await kubectl("get", "pods", selector, "--output=json"));
	const pods = items.filter(({ metadata }) => metadata.ownerReferences?.some(({ kind }) => kind === "StatefulSet"));
	if (pods.length === 0) throw new DevError(`the release ${release} has no pods of a StatefulSet in the namespace ${namespace}`, { hint: "helm list --all-namespaces lists the releases" });
	const nodes = [];
	for (const pod of pods) {
		requireReady(pod.metadata.name, statusOf(pod));
		const { id, role: roles } = await nodeFileOf(kubectl, pod);
		const role = roles === "controller" ? roles : "broker";
		nodes.push({
			name: `${role}-${id}`,
			role,
			id,
			zone: zones.get(pod.spec.nodeName),
			pod
		});
	}
	return controllersFirst(nodes);
}
async function zonesOfMachines(kubectl) {
	const { items } = JSON.parse(await kubectl("get", "nodes", "--output=json"));
	return new Map(items.map(({ metadata }) => [metadata.name, metadata.labels?.[ZONE_LABEL]]));
}
async function nodeFileOf(kubectl, pod) {
	return JSON.parse(await inPod(kubectl, pod, [READ_NODE_FILE]));
}
function inPod(kubectl, { metadata, spec }, script) {
	return kubectl("exec", metadata.name, `--container=${spec.containers[0]?.name}`, "--", "sh", "-c", ...script);
}
function statusOf({ spec, status }) {
	return status.containerStatuses?.find(({ name }) => name === spec.containers[0]?.name);
}
function requireReady(name, status) {
	if (!(status?.ready && status.state.running)) throw new DevError(`${name} is not ready`);
}
// packages/verification/chaos/src/scenarios/find-scenario.ts
const BUILT_IN = path.join(import.meta.dirname, "built-in");
const EXTENSION = ".json";
const FILE_BYTES_MAX = 1048576;
function builtInScenarios() {
	return builtInNames().map((name) => readBuiltIn(name));
}
async function findScenario(name, directory, readText) {
	if (builtInNames().includes(name)) return readBuiltIn(name);
	if (!name.endsWith(EXTENSION) && !name.includes("/")) throw new DevUsageError(`there is no scenario ${JSON.stringify(name)}`, { hint: "list the built-in ones with npx moldau chaos list, or name a file: ./NAME.json" });
	const file = path.resolve(directory, name);
	const found = statSync(file, { throwIfNoEntry: false });
	if (!found?.isFile()) throw new DevUsageError(`there is no file ${file}`);
	if (found.size > FILE_BYTES_MAX) throw new DevUsageError(`${file} is larger than 1 MiB`);
	return readScenario(await readText(file), name);
}
function builtInNames() {
	return readdirSync(BUILT_IN).filter((file) => file.endsWith(EXTENSION)).map((file) => file.slice(0, -5)).sort();
}
function readBuiltIn(name) {
	return readScenario(readFileSync(path.join(BUILT_IN, name + EXTENSION), "utf8"), name);
}
// packages/tools/cli/src/commands/chaos-target.ts
const PROJECT = /^[a-z\d][a-z\d_-]*$/;
const RELEASE = /^([a-z\d][a-z\d-]*)\/([a-z\d][a-z\d.-]*)$/;
async function findChaosTarget({ compose, kubernetes, kubeContext }, { faults }, signal) {
	if (compose !== void 0 && kubernetes !== void 0) throw usageError("--compose and --kubernetes exclude each other");
	if (kubernetes === void 0) {
		if (kubeContext !== void 0) throw usageError("--kube-context needs --kubernetes");
		if (compose === void 0) return void 0;
		if (!PROJECT.test(compose)) throw usageError(`${JSON.stringify(compose)} is not the name of a Compose project`, "docker compose ls");
		return {
			name: compose,
			title: `the Compose project ${compose}`,
			nodes: await composeNodes(compose, signal)
		};
	}
	const [, namespace, name] = RELEASE.exec(kubernetes) ?? [];
	if (namespace === void 0 || name === void 0) throw usageError(`--kubernetes needs NAMESPACE/RELEASE, not ${JSON.stringify(kubernetes)}`);
	if (!kubeContext) throw usageError("--kubernetes needs --kube-context: the current one is never used", "kubectl config get-contexts");
	const nodes = await kubernetesNodes({
		context: kubeContext,
		namespace,
		name
	}, {
		withZones: faults.some(losesZone),
		signal
	});
	return {
		name,
		title: `the release ${kubernetes} in the context ${kubeContext}`,
		nodes
	};
}
// packages/tools/cli/src/commands/chaos.ts
const CHECKS = {
	kind: "ChaosCheckList",
	columns: [
		{
			header: "CHECK",
			value: ({ name }) => name
		},
		{
			header: "RESULT",
			value: ({ result }) => result
		},
		{
			header: "DETAIL",
			value: ({ detail }) => detail
		}
	]
};
async function listScenarios(context) {
	return await context.show({
		kind: "ChaosScenarioList",
		items: builtInScenarios(),
		columns: [{
			header: "SCENARIO",
			value: ({ name }) => name
		}, {
			header: "ABOUT",
			value: ({ about }) => about
		}]
	});
}
async function runScenario(context, name, options) {
	const wanted = {
		...await findScenario(name, context.io.directory, (file) => readSmallText(file, savedText)),
		...options.cycles !== void 0 && {
			cycles: options.cycles,
			durationMs: 0
		}
	};
	const { bootstrapServer, profile, commandConfig } = context.options;
	const isNamed = (bootstrapServer ?? profile) !== void 0;
	if (bootstrapServer === "" || !isNamed && (commandConfig ?? options.compose ?? options.kubernetes) !== void 0) throw usageError("a run on an existing cluster needs its addresses", "add -b HOST:PORT");
	const { bootstrap, security } = isNamed ? await context.target() : {};
	const signal = context.io.interrupted();
	const target = await findChaosTarget(options, wanted, signal);
	const scenario = bootstrap === void 0 ? wanted : await confirmedFor(context, {
		bootstrap,
		target
	}, wanted);
	const directory = path.resolve(context.io.directory, options.out ?? defaultDirectory(scenario.name));
	return await showOutcome(context, await runChaos({
		scenario,
		bootstrap,
		security,
		nodes: target?.nodes,
		directory,
		signal,
		note: (line) => context.note(line)
	}));
}
async function confirmedFor(context, { bootstrap, target }, wanted) {
	const { scenario, left } = fromOutside(wanted, target?.nodes);
	if (left.length > 0) {
		const why = target === void 0 ? "-b names a running cluster and these steps need the processes and disks of its nodes" : `these steps cannot be done in ${target.title}`;
		context.note(`left out, because ${why}: ${left.join(", ")}. Each of them becomes 10 s of load, during which you can do it by hand`);
	}
	const load = `this sends ${scenario.workloads.reduce((sum, each) => sum + ("recordsPerSecond" in each ? each.recordsPerSecond : 0), 0)} records a second to new topics on ${bootstrap.join(", ")}, and deletes the topics at the end`;
	if (target === void 0) await context.confirm(load);
	else await context.confirm(`${load}. ${harmOf(scenario, target)}`, {
		text: target.name,
		what: "its name"
	});
	return scenario;
}
function harmOf({ faults }, { title, nodes }) {
	const kinds = new Set(faults.map(({ kind }) => kind));
	const harm = `It causes the faults ${[...kinds].join(", ")} among the ${nodes.all.length} nodes of ${title}`;
	return kinds.has("wipe-disk") ? `${harm}. wipe-disk deletes the replicas of all topics on a broker` : harm;
}
async function checkRun(context, file) {
	return await showOutcome(context, checkChaos(path.resolve(context.io.directory, file)));
}
async function showOutcome(context, { verdict, historyFile, reportFile }) {
	const { checks } = verdict;
	context.note(`history: ${historyFile}`);
	context.note(`report:  ${reportFile}`);
	await context.show({
		...CHECKS,
		items: checks
	});
	const violated = checks.filter(({ result }) => result === "violated");
	for (const { name, findings } of violated) for (const { kind, message } of findings) context.note(`${name}: ${kind}: ${message}`);
	return violated.length === 0 ? EXIT.done : EXIT.someFailed;
}
function defaultDirectory(scenario) {
	const time = (/* @__PURE__ */ new Date()).toISOString().replaceAll(/[-:]|\.\d+Z$/g, "");
	return path.join(".moldau", "chaos", `${scenario}-${time}`);
}
export { checkRun, listScenarios, runScenario };
