import { uuidFromBytes } from "./base.js";
import { DevError, HOST, LocalCluster, checkDataDirectory, dataOption } from "./supervisor.js";
import { pinoLogger } from "./core.js";
import { EXIT, usageError } from "./cli.js";
import { _usingCtx } from "./usingCtx.js";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { createServer } from "node:net";
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import { createServer as createServer$1 } from "node:http";
import { constants as constants$2 } from "node:os";
import { once } from "node:events";
// packages/tools/local-cluster/src/supervisor/control.ts
const SUPERVISOR_FILE = "supervisor.json";
const REQUEST_TIMEOUT_MS = 6e4;
const PING_TIMEOUT_MS = 2e3;
async function serveControl(data, { cluster, services }, onDown) {
	const token = uuidFromBytes(randomBytes(16));
	const server = createServer$1((request, response) => {
		const reply = (status, body) => {
			response.writeHead(status, { "content-type": "application/json" });
			response.end(JSON.stringify(body));
		};
		if (request.method !== "POST" || !sameToken(request, token)) return reply(403, { error: "invalid token" });
		if (request.url === "/down") response.once("finish", onDown);
		perform(request.url ?? "", cluster).then((answer) => reply(200, {
			...answer,
			services: Object.fromEntries(services)
		}), (error) => {
			if (error instanceof DevError) reply(400, {
				error: error.message,
				hint: error.hint
			});
			else reply(500, { error: String(error instanceof Error ? error.message : error) });
		});
	});
	await new Promise((resolve, reject) => {
		server.once("error", reject);
		server.listen({
			host: HOST,
			port: 0
		}, resolve);
	});
	const address = server.address();
	const file = path.join(data, SUPERVISOR_FILE);
	const port = typeof address === "object" ? address?.port : void 0;
	writeFileSync(file, JSON.stringify({
		pid: process.pid,
		address: `${HOST}:${port}`,
		token
	}), { mode: 384 });
	return { close: async () => {
		rmSync(file, { force: true });
		server.closeAllConnections();
		await new Promise((resolve) => server.close(resolve));
	} };
}
async function askSupervisor(data, action, node) {
	checkDataDirectory(data);
	const answer = await request$1(data, node === void 0 ? `/${action}` : `/${action}/${node}`, REQUEST_TIMEOUT_MS);
	if (answer) return answer;
	const hint = `start it with npx moldau dev up${dataOption(data)}, or name another directory with --data DIR`;
	throw new DevError(`no cluster runs on ${data}`, { hint });
}
async function runningSupervisor(data) {
	return await request$1(data, "/status", PING_TIMEOUT_MS) && readSupervisorFile(data)?.pid;
}
async function request$1(data, url, timeoutMs) {
	const file = readSupervisorFile(data);
	if (!file) return void 0;
	let response;
	try {
		response = await fetch(`http://${file.address}${url}`, {
			method: "POST",
			headers: { authorization: file.token },
			signal: AbortSignal.timeout(timeoutMs)
		});
	} catch (error) {
		if (error instanceof TypeError) return void 0;
		throw error;
	}
	if (response.status === 403) return void 0;
	const body = await response.json();
	if (body.error !== void 0) throw new DevError(body.error, { hint: body.hint ?? "" });
	return body;
}
async function perform(url, cluster) {
	const [, action = "", node = ""] = url.split("/");
	switch (action) {
		case "status":
		case "down": return { nodes: statusOf(cluster) };
		case "kill": return {
			killedPid: await cluster.kill(node),
			nodes: statusOf(cluster)
		};
		case "stop":
			await cluster.stop(node);
			return { nodes: statusOf(cluster) };
		case "start":
			cluster.start(node);
			return { nodes: statusOf(cluster) };
		default: throw new DevError(`unknown action ${action}`);
	}
}
function statusOf(cluster) {
	return cluster.nodes.map(({ plan, state, pid }) => ({
		name: plan.name,
		state,
		pid: pid ?? null,
		grpc: `${HOST}:${plan.grpcPort}`,
		kafka: plan.kafkaPort === void 0 ? "" : `${HOST}:${plan.kafkaPort}`,
		admin: `${HOST}:${plan.adminPort}`
	}));
}
function sameToken(request, token) {
	const digest = (text) => createHash("sha256").update(text).digest();
	return timingSafeEqual(digest(request.headers.authorization ?? ""), digest(token));
}
function readSupervisorFile(data) {
	try {
		return JSON.parse(readFileSync(path.join(data, SUPERVISOR_FILE), "utf8"));
	} catch (error) {
		if (error instanceof SyntaxError || error instanceof Error && "code" in error && error.code === "ENOENT") return void 0;
		throw error;
	}
}
// packages/tools/local-cluster/src/supervisor/notices.ts
var Notices = class {
	#stderr;
	#view;
	constructor(stderr) {
		this.#stderr = stderr;
	}
	tell(line) {
		if (this.#view) this.#view(line);
		else this.#stderr.write(`${line}\n`);
	}
	showIn(view) {
		this.#view = view;
	}
};
function endedText({ plan, died, exit, startCommand }) {
	const how = exit.signal ? `ended by ${exit.signal}` : `exited with code ${exit.code}`;
	const where = died && exit.signal === null ? `; see ${plan.directory}/node.log` : "";
	return `${plan.name}: ${how}${where}${startCommand === void 0 ? "" : `. Start it again with ${startCommand}`}`;
}
// packages/tools/local-cluster/src/supervisor/dev-up.ts
const PROGRAMS_STOP_MS = 5e3;
async function devUp(options) {
	const startedAtMs = performance.now();
	const data = options.data ?? ".moldau";
	checkDataDirectory(data);
	const notices = new Notices(options.stderr);
	let cluster;
	const stop = stopSignal(() => cluster?.killAll());
	try {
		const running = await runningSupervisor(data);
		if (running !== void 0) throw new DevError(`a cluster already runs on ${data} (supervisor pid ${running})`, { hint: `show it with npx moldau dev status${dataOption(data)}, stop it with npx moldau dev down${dataOption(data)}, or start another one with --data DIR --port P` });
		const restart = options.restart ?? false;
		cluster = await LocalCluster.start({
			data,
			brokers: options.brokers,
			controllers: options.controllers,
			port: options.port,
			kafkaPorts: options.kafkaPorts,
			...options.settings && { settings: options.settings },
			restart
		}, {
			onChange: (node, exit) => {
				if (exit === void 0 || node.state !== "died" && node.state !== "killed") return;
				const startCommand = restart ? void 0 : cluster?.startCommand(node.plan.name);
				notices.tell(endedText({
					plan: node.plan,
					died: node.state === "died",
					exit,
					startCommand
				}));
			},
			onError: (node, message) => notices.tell(`${node}: ${message}`)
		});
		await runUntilStopped(cluster, {
			options,
			data,
			notices,
			stop,
			startedAtMs
		});
	} finally {
		await cluster?.close();
		stop.close();
	}
}
async function runUntilStopped(cluster, running) {
	const { options, data, notices, stop, startedAtMs } = running;
	const services = /* @__PURE__ */ new Map();
	const control = await serveControl(data, {
		cluster,
		services
	}, () => stop.ask());
	try {
		const ready = cluster.untilReady();
		if (await Promise.race([ready.then(() => false), stop.asked.then(() => true)])) {
			ready.catch(() => void 0);
			return;
		}
		const seconds = ((performance.now() - startedAtMs) / 1e3).toFixed(1);
		options.stdout.write(`${readyLine(cluster, seconds)}\n`);
		await options.onReady?.(statusOf(cluster));
		const programs = options.run?.({
			bootstrap: cluster.bootstrap,
			data,
			dataOption: dataOption(data),
			nodes: () => statusOf(cluster),
			services,
			notices,
			logger: pinoLogger({
				level: "error",
				human: true,
				write: (line) => notices.tell(line.trimEnd())
			}),
			stdout: options.stdout,
			signal: stop.signal
		});
		await Promise.race([programs, stop.asked.then(() => setTimeout(PROGRAMS_STOP_MS, void 0, { ref: false }))]);
		await stop.asked;
		notices.tell("stopping brokers, then controllers (press Ctrl-C again to kill all nodes now)");
	} finally {
		await control.close();
	}
}
function readyLine(cluster, seconds) {
	const admin = cluster.plan.filter(({ role }) => role === "broker").map(({ adminPort }) => `${HOST}:${adminPort}`);
	return `ready in ${seconds} s: kafka ${cluster.kafkaBootstrap.join(",")} grpc ${cluster.bootstrap.join(",")} admin ${admin.join(",")}`;
}
const SAME_SIGNAL_MS = 500;
function stopSignal(now) {
	const controller = new AbortController();
	const asked = new Promise((resolve) => {
		controller.signal.addEventListener("abort", () => resolve());
	});
	const ask = () => controller.abort();
	let askedAtMs = Number.NEGATIVE_INFINITY;
	const onSignal = (signal) => {
		if (!controller.signal.aborted) {
			askedAtMs = performance.now();
			ask();
			return;
		}
		if (performance.now() - askedAtMs < SAME_SIGNAL_MS) return;
		const leave = () => process.exit(128 + constants$2.signals[signal]);
		Promise.resolve(now()).then(leave, leave);
	};
	const signals = [
		"SIGINT",
		"SIGTERM",
		"SIGHUP"
	];
	for (const signal of signals) process.on(signal, onSignal);
	return {
		asked,
		signal: controller.signal,
		ask,
		close: () => {
			for (const signal of signals) process.off(signal, onSignal);
		}
	};
}
// packages/tools/cli/src/commands/dev-ports.ts
const USUAL_PORTS = {
	console: 8080,
	registry: 8081,
	gateway: 8082
};
const FREE_PORTS = {
	console: 0,
	registry: 0,
	gateway: 0
};
async function holdPorts(wanted) {
	const hold = (port) => listen(port).catch(async () => ({
		...await listen(0),
		taken: port
	}));
	const ports = {
		console: await hold(wanted.console),
		registry: await hold(wanted.registry),
		gateway: await hold(wanted.gateway)
	};
	const release = async () => void await Promise.all(Object.values(ports).map((port) => port.release()));
	return {
		...ports,
		[Symbol.asyncDispose]: release
	};
}
function listen(port) {
	return new Promise((resolve, reject) => {
		const server = createServer((socket) => socket.destroy()).unref();
		server.once("error", reject).listen({
			host: "127.0.0.1",
			port
		}, () => {
			const bound = server.address();
			resolve({
				address: `127.0.0.1:${typeof bound === "object" ? bound?.port : port}`,
				taken: void 0,
				release: () => new Promise((closed) => void server.close(() => closed()))
			});
		});
	});
}
// packages/tools/cli/src/commands/dev.ts
const CONNECT_PORT = 8083;
const NODES = {
	kind: "DevNodeList",
	columns: [
		{
			header: "NODE",
			value: (node) => node.name
		},
		{
			header: "STATE",
			value: (node) => node.state
		},
		{
			header: "PID",
			value: (node) => node.pid ?? "-",
			right: true
		},
		{
			header: "GRPC",
			value: (node) => node.grpc
		},
		{
			header: "KAFKA",
			value: (node) => node.kafka || "-"
		},
		{
			header: "ADMIN",
			value: (node) => node.admin
		}
	]
};
async function up(context, { kafkaPorts, set, example, connect = false, console: hasConsole, ...options }) {
	try {
		var _usingCtx$1 = _usingCtx();
		const { stdout, stderr } = process;
		const isForPeople = context.options.output === "table";
		let isShown = false;
		const settings = set.map(nameAndValue);
		const ports = _usingCtx$1.a(hasConsole ? await holdPorts(options.port === void 0 ? USUAL_PORTS : FREE_PORTS) : void 0);
		if (ports !== void 0) settings.unshift(["confluent.schema.registry.url", `http://${ports.registry.address}`]);
		await devUp({
			...options,
			...kafkaPorts !== void 0 && { kafkaPorts: kafkaPorts.split(",").map(Number) },
			settings: new Map(settings),
			stdout: isForPeople ? stdout : stderr,
			stderr,
			onReady: async (nodes) => {
				isShown = true;
				if (!isForPeople) await context.show({
					...NODES,
					items: nodes
				});
			},
			run: async (dev) => {
				try {
					var _usingCtx3 = _usingCtx();
					const workers = /* @__PURE__ */ new Map();
					_usingCtx3.a(ports && await (await import("./dev-servers.js")).startServers(dev, ports, workers));
					if (example || connect) {
						const { runPrograms } = await import("./dev-programs.js");
						await runPrograms(dev, {
							example,
							connectPort: connect ? options.port === void 0 ? CONNECT_PORT : 0 : void 0,
							workers
						});
					}
					if (!dev.signal.aborted) await once(dev.signal, "abort");
				} catch (_) {
					_usingCtx3.e = _;
				} finally {
					await _usingCtx3.d();
				}
			}
		});
		if (!isShown) await context.showNothing(NODES.kind);
		return EXIT.done;
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
function nameAndValue(text) {
	const at = text.indexOf("=");
	if (at < 1) throw usageError(`--set takes name=value, not ${JSON.stringify(text)}`);
	return [text.slice(0, at), text.slice(at + 1)];
}
async function control(context, action, options) {
	const { killedPid, nodes, services = {} } = await askSupervisor(options.data ?? ".moldau", action, options.node);
	if (killedPid !== void 0) context.note(`pid ${killedPid} was killed`);
	if (action === "down") {
		context.note("the cluster is stopping");
		await context.showNothing(NODES.kind);
		return EXIT.done;
	}
	if (action === "status") for (const [name, url] of Object.entries(services)) context.note(`${name} ${url}`);
	return await context.show({
		...NODES,
		items: nodes
	});
}
export { control, up };
