import { CliError, CopyProgress, EXIT, bytesText, counted, durationMs, explain, inUtf8, indentedJson, prompt, usageError, write } from "./cli.js";
import { MalformedBytesError, boundedDelayMs, isLoopback, present, printableLines, readUpTo, savedText } from "./base.js";
import { KeyStoreError, readKeyStore, readTrustStore } from "./core.js";
import { ConfigError, parseProperties, propertiesText } from "./node.js";
import { readNodeInfo } from "./supervisor.js";
import { ERROR_CODES, RegistryClient, RegistryError, SCHEMA_TYPES, contextOf, qualified } from "./registry-client.js";
import { alterMoves, copyOf, isMoving, partitionFindings, partitionsByKey, setMoveRate, silentVoters, sumOf, targetOf, withSizes, zoneFindings } from "./admin-plans.js";
import { createReadStream, existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { readdir } from "node:fs/promises";
import { setTimeout } from "node:timers/promises";
import { randomUUID } from "node:crypto";
import { request } from "node:http";
import { request as request$1 } from "node:https";
import { fileURLToPath } from "node:url";
import { exec } from "node:child_process";
// packages/tools/cli/src/connection/secret.ts
const SECRET_BYTES_MAX = 65536;
const COMMAND_MS_MAX = 12e4;
async function readSecret(what, { env, command }, io) {
	if (env !== void 0) return nonEmpty(io.env[env], `${variableOf(env)} for the ${what} is not set`);
	if (command !== void 0) return nonEmpty(await firstLineOf(command, what, io), `the command for the ${what} printed nothing`);
	if (io.stdin.isTTY === true) return nonEmpty(await prompt(io, `Type the ${what}: `, { isHidden: true }), `no ${what} was typed`);
	throw usageError(`there is no terminal to ask for the ${what}`, "create the profile with --password-env or --password-command");
}
function variableOf(name) {
	return /^[A-Z_][A-Z_\d]*$/.test(name) ? `the variable ${name}` : "the variable";
}
function nonEmpty(secret, otherwise) {
	if (secret === void 0 || secret === "") throw usageError(otherwise);
	return secret;
}
function firstLineOf(command, what, io) {
	const options = {
		env: io.env,
		timeout: COMMAND_MS_MAX,
		maxBuffer: SECRET_BYTES_MAX,
		signal: io.interrupted()
	};
	return new Promise((resolve, reject) => {
		const child = exec(command, options, (error, stdout) => {
			if (error === null) return resolve(stdout.split(/\r?\n/, 1)[0]);
			const message = `the command for the ${what} ended with ${error.code ?? error.signal}`;
			reject(new CliError("FAILED", message, { exitCode: options.signal.aborted ? EXIT.interrupted : EXIT.someFailed }));
		});
		child.stdin?.end();
		child.stderr?.pipe(io.stderr, { end: false });
	});
}
// packages/tools/cli/src/input/small-file.ts
const FILE_BYTES_MAX$1 = 1048576;
async function readSmallFile(file, bytesMax = FILE_BYTES_MAX$1) {
	try {
		return await inputUpTo(createReadStream(file), bytesMax, file);
	} catch (error) {
		if (!(error instanceof Error && "syscall" in error && "code" in error)) throw error;
		throw usageError(error.code === "ENOENT" ? `there is no file ${file}` : `${file} cannot be read: ${error.code}`);
	}
}
async function readSmallText(file, decode = propertiesText, bytesMax = FILE_BYTES_MAX$1) {
	return decodedText(file, await readSmallFile(file, bytesMax), decode);
}
function decodedText(what, bytes, decode) {
	try {
		return decode(bytes);
	} catch (error) {
		throw error instanceof MalformedBytesError ? usageError(`${what}: ${error.message}`) : error;
	}
}
async function inputUpTo(input, bytesMax, what) {
	const bytes = await readUpTo(input, bytesMax);
	if (bytes === void 0) throw usageError(`${what} has more than ${bytesMax} bytes`);
	return bytes;
}
// packages/tools/cli/src/commands/await-moves.ts
const LOOK_INTERVAL_MS = 1e3;
async function awaitMoves(context, admin, isAwaited) {
	const { signal } = context.call;
	const show = context.progress("partition", { isDrawn: true });
	const progress = new CopyProgress();
	let left = "partitions may be";
	try {
		for (;;) {
			const topics = await admin.describeTopics([], context.call);
			const copies = topics.flatMap(({ name, partitions }) => partitions.filter((each) => isMoving(each) && isAwaited(name, each)).map((each) => copyOf(name, each)));
			if (copies.length === 0) return topics;
			left = counted(copies.length, "partition");
			const bytesLeft = sumOf((await withSizes(admin, copies, context.call)).map((copy) => copy.bytesLeft));
			show(progress.update({
				partitions: copies.length,
				bytesLeft
			}, context.io.nowMs()));
			await setTimeout(LOOK_INTERVAL_MS, void 0, { signal });
		}
	} catch (error) {
		context.note(`${left} still moving; the moves continue. See them with npx moldau reassign status, stop them with reassign cancel`);
		if (signal.aborted) throw new CliError("ABORTED", "the wait was interrupted", { exitCode: EXIT.interrupted });
		throw error;
	}
}
// packages/tools/cli/src/commands/partition-arguments.ts
function partitionsOf$1(name, topics) {
	const [, number] = splitName(name);
	const all = (topics.find((topic) => topic.name === topicOf(name))?.partitions ?? []).map(({ partition }) => ({
		topic: topicOf(name),
		partition
	}));
	if (number === void 0) return all;
	const wanted = all.find(({ partition }) => partition === number);
	if (wanted === void 0) throw usageError(`topic ${topicOf(name)} has partitions 0 to ${all.length - 1}, not ${number}`);
	return [wanted];
}
function topicOf(name) {
	return splitName(name)[0];
}
function isWholeTopic(name) {
	return splitName(name)[1] === void 0;
}
function splitName(name) {
	const [, topic, number] = /^(.+)\/(\d+)$/.exec(name) ?? [];
	return topic === void 0 ? [name, void 0] : [topic, Number(number)];
}
function keyOf({ topic, partition }) {
	return `${topic}/${partition}`;
}
// packages/tools/cli/src/commands/partition-offsets.ts
const OFFSETS_TIMEOUT_MS_MAX = 5e3;
async function partitionOffsets(context, admin, topics) {
	const specs = topics.flatMap(({ name, partitions }) => partitions.filter(({ leaderId }) => leaderId >= 0).flatMap(({ partition }) => [{
		topic: name,
		partition,
		at: "earliest"
	}, {
		topic: name,
		partition,
		at: "latest"
	}]));
	const { signal } = context.call;
	const timeoutMs = Math.min(durationMs(context.options.timeout), OFFSETS_TIMEOUT_MS_MAX);
	try {
		const found = await admin.listOffsets(specs, {
			signal,
			timeoutMs
		});
		return new Map(found.map(({ topic, partition, offset }, index) => [`${topic}/${partition}/${String(specs[index]?.at)}`, offset]));
	} catch (error) {
		if (signal.aborted) throw error;
		context.note(`offsets are unknown: ${error instanceof Error ? error.message : String(error)}`);
		return /* @__PURE__ */ new Map();
	}
}
// packages/tools/cli/src/commands/move-run.ts
const MOVE_COLUMNS = [
	{
		header: "TOPIC",
		value: (move) => move.topic
	},
	{
		header: "PARTITION",
		value: (move) => move.partition,
		right: true
	},
	{
		header: "FROM",
		value: (move) => move.from.join(",")
	},
	{
		header: "TO",
		value: (move) => move.to.join(",")
	}
];
const PLAN_COLUMNS = [
	...MOVE_COLUMNS,
	{
		header: "ADDS",
		value: (move) => listed(move.adding)
	},
	{
		header: "REMOVES",
		value: (move) => listed(move.removing)
	},
	{
		header: "RECORDS",
		value: (move) => move.records ?? "?",
		right: true
	},
	{
		header: "SIZE",
		value: (move) => bytesText(move.bytes),
		right: true
	}
];
async function describeAll(context, admin) {
	const topics = await admin.describeTopics([], context.call);
	const { brokers } = await admin.describeCluster(context.call);
	return {
		brokers,
		topics
	};
}
async function showPlan(context, admin, topics, moves) {
	const rows = await withAmounts(context, admin, topics, moves);
	await context.show({
		kind: "ReassignmentPlan",
		items: rows,
		columns: PLAN_COLUMNS
	});
	const replicas = moves.reduce((sum, { adding }) => sum + adding.length, 0);
	const isAllKnown = rows.every(({ records }) => records !== null);
	const records = rows.reduce((sum, row) => sum + (row.records ?? 0n) * BigInt(row.adding.length), 0n);
	const bytes = sumOf(rows.map((row) => row.bytes === null ? null : row.bytes * row.adding.length));
	const size = bytes === null ? "" : ` (${bytesText(bytes)})`;
	const amount = `${isAllKnown ? "" : "at least "}${counted(records, "record")}${size}`;
	return `this changes ${counted(moves.length, "partition")}: ${counted(replicas, "new replica")}, ${amount} to copy`;
}
async function withAmounts(context, admin, topics, moves) {
	const copied = new Set(moves.filter(({ adding }) => adding.length > 0).map(keyOf));
	const asked = topics.map((topic) => ({
		...topic,
		partitions: topic.partitions.filter(({ partition }) => copied.has(keyOf({
			topic: topic.name,
			partition
		})))
	}));
	const offsets = await partitionOffsets(context, admin, asked);
	const copies = asked.flatMap(({ name, partitions }) => partitions.map(({ partition, leaderId }) => ({
		topic: name,
		partition,
		leaderId,
		copying: []
	})));
	const sizes = new Map((await withSizes(admin, copies, context.call)).map((copy) => [keyOf(copy), copy.bytes]));
	return moves.map((move) => {
		if (move.adding.length === 0) return {
			...move,
			records: 0n,
			bytes: 0
		};
		const [start, end] = [offsets.get(`${keyOf(move)}/earliest`), offsets.get(`${keyOf(move)}/latest`)];
		const records = start === void 0 || end === void 0 ? null : end - start;
		return {
			...move,
			records,
			bytes: sizes.get(keyOf(move)) ?? null
		};
	});
}
async function runMoves(context, admin, run) {
	const { moves, ongoing = /* @__PURE__ */ new Set(), wait, rate } = run;
	if (rate !== void 0) await setMoveRate(admin, rate, context.call);
	const refused = await alterAll(context, admin, moves.map(({ topic, partition, to }) => ({
		topic,
		partition,
		replicas: to
	})));
	const begun = moves.filter((move) => !refused.has(keyOf(move)));
	const exitCode = refused.size > 0 ? EXIT.someFailed : EXIT.done;
	if (!wait) {
		if (begun.length > 0) context.note(`started: ${counted(begun.length, "partition")}; see the progress with npx moldau reassign status`);
		return exitCode;
	}
	const awaited = /* @__PURE__ */ new Set([...ongoing, ...begun.map(keyOf)]);
	const topics = await awaitMoves(context, admin, (topic, { partition }) => awaited.has(keyOf({
		topic,
		partition
	})));
	if (rate !== void 0 && !topics.some(({ partitions }) => partitions.some(isMoving))) await setMoveRate(admin, void 0, context.call);
	const elsewhere = tellChanged(context, begun, topics);
	if (awaited.size > 0) context.note(`done: ${counted(awaited.size - elsewhere, "partition")}`);
	return elsewhere === 0 ? exitCode : EXIT.someFailed;
}
async function alterAll(context, admin, moves) {
	const refused = /* @__PURE__ */ new Set();
	await alterMoves(admin, moves, context.call, (name, error) => {
		const { code, message, hint } = present(explain(error), "explanation");
		context.tellError({
			name,
			code,
			message,
			hint
		});
		refused.add(name);
	});
	return refused;
}
function tellChanged(context, moves, topics) {
	const partitions = partitionsByKey(topics);
	let changed = 0;
	for (const move of moves) {
		const found = partitions.get(keyOf(move));
		if (found === void 0 || targetOf(found).join() === move.to.join()) continue;
		const message = `another client cancelled or changed this move: the partition is on ${targetOf(found).join(",")}, not on ${move.to.join(",")}`;
		context.tellError({
			name: keyOf(move),
			code: "NOT_AS_PLANNED",
			message,
			hint: ""
		});
		changed++;
	}
	return changed;
}
function listed(ids) {
	return ids.length === 0 ? "-" : ids.join(",");
}
// packages/tools/cli/src/commands/replace-directory.ts
async function replaceDirectory(context, brokerId, directory) {
	const admin = await context.admin();
	const offline = (await admin.describeLogDirs(brokerId, context.call)).filter(({ problem }) => problem !== "");
	const found = offline.find(({ directoryId, path }) => path === directory || directoryId === directory);
	if (found === void 0) {
		const names = offline.map(nameOf).join(", ");
		throw usageError(`there is no offline data directory ${directory} on broker ${brokerId}`, names === "" ? "see npx moldau cluster health" : `its offline directories are: ${names}`);
	}
	const waiting = (await admin.describeTopics([], context.call)).flatMap(({ name, partitions }) => partitions.filter(({ offlineReplicas }) => offlineReplicas.includes(brokerId)).map((each) => ({
		topic: name,
		partition: each.partition,
		otherCopies: otherCopies(each)
	})));
	await context.show({
		kind: "OfflineReplicaList",
		items: waiting,
		columns: [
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
				header: "OTHER-COPIES",
				value: (each) => each.otherCopies
			}
		]
	});
	if (context.options.dryRun === true) {
		context.note("nothing was changed: --dry-run");
		return EXIT.done;
	}
	await context.confirm(questionOf(nameOf(found), brokerId, waiting, offline.length));
	await admin.replaceLogDir(brokerId, directory, context.call);
	context.note(`broker ${brokerId} recreates its replicas`);
	return EXIT.done;
}
function questionOf(name, brokerId, waiting, offlineCount) {
	const only = waiting.filter((each) => each.otherCopies === "none").map((each) => `${each.topic}/${each.partition}`);
	const base = `broker ${brokerId} gives up ${name} for good and recreates ${offlineCount > 1 ? "its replicas among these" : counted(waiting.length, "replica")}`;
	if (only.length === 0) return base;
	return `${base}; the records of ${only.join(", ")} are LOST, because no other broker has a copy`;
}
function otherCopies({ leaderId, elr, offlineReplicas }) {
	if (leaderId >= 0) return "in sync";
	return elr.some((id) => !offlineReplicas.includes(id)) ? "eligible" : "none";
}
function nameOf({ path, directoryId }) {
	return path === "" ? directoryId : path;
}
// packages/tools/cli/src/commands/cluster.ts
async function clusterInfo(context) {
	const admin = await context.admin();
	const cluster = await admin.describeCluster(context.call);
	const topics = await admin.describeTopics([], context.call);
	const item = {
		clusterId: cluster.clusterId,
		controllerId: cluster.controllerId,
		brokers: cluster.brokers.length,
		topics: topics.length,
		partitions: topics.reduce((sum, topic) => sum + topic.partitions.length, 0)
	};
	return await context.show({
		kind: "ClusterInfo",
		items: [item],
		columns: [
			{
				header: "CLUSTER-ID",
				value: (each) => each.clusterId
			},
			{
				header: "CONTROLLER",
				value: (each) => each.controllerId < 0 ? "none" : each.controllerId,
				right: true
			},
			{
				header: "BROKERS",
				value: (each) => each.brokers,
				right: true
			},
			{
				header: "TOPICS",
				value: (each) => each.topics,
				right: true
			},
			{
				header: "PARTITIONS",
				value: (each) => each.partitions,
				right: true
			}
		]
	});
}
async function listBrokers(context) {
	const { brokers } = await (await context.admin()).describeCluster(context.call);
	const columns = [
		{
			header: "ID",
			value: (broker) => broker.brokerId,
			right: true
		},
		{
			header: "STATE",
			value: stateOf
		},
		{
			header: "GRPC",
			value: (broker) => broker.grpcAddress
		},
		{
			header: "KAFKA",
			value: (broker) => broker.kafkaAddress
		},
		{
			header: "HOST",
			value: (broker) => broker.host
		},
		{
			header: "RACK",
			value: (broker) => broker.rack
		},
		{
			header: "EPOCH",
			value: (broker) => broker.brokerEpoch,
			right: true
		}
	];
	return await context.show({
		kind: "BrokerList",
		items: brokers,
		columns
	});
}
function stateOf(broker) {
	if (broker.fenced) return "fenced";
	if (broker.shuttingDown) return "stopping";
	return broker.cordoned ? "cordoned" : "active";
}
const WATCH_INTERVAL_MS = 2e3;
async function clusterHealth(context, options) {
	if (options.watch !== true) return await showHealth(context, await healthChecks(context));
	if (context.options.output === "json") throw usageError("-o json prints one document, but --watch never ends", "use -o jsonl");
	const { signal } = context.call;
	let shown = "";
	while (!signal.aborted) try {
		const checks = await watchedChecks(context);
		const seen = JSON.stringify(checks);
		if (seen !== shown) {
			if (context.options.output === "table") await write(context.io.stdout, `${(/* @__PURE__ */ new Date()).toISOString()}\n`);
			await showHealth(context, checks);
		}
		shown = seen;
		await setTimeout(WATCH_INTERVAL_MS, void 0, { signal });
	} catch (error) {
		if (!signal.aborted) throw error;
	}
	return EXIT.interrupted;
}
async function watchedChecks(context) {
	try {
		return await healthChecks(context);
	} catch (error) {
		const explained = explain(error);
		if (explained?.exitCode !== EXIT.unreachable) throw error;
		return [{
			check: "reachable",
			ok: false,
			detail: explained.message
		}];
	}
}
async function showHealth(context, items) {
	await context.show({
		kind: "HealthCheckList",
		items,
		columns: [
			{
				header: "CHECK",
				value: (each) => each.check
			},
			{
				header: "DETAIL",
				value: (each) => each.detail
			},
			{
				header: "OK",
				value: (each) => each.ok ? "yes" : "NO",
				paint: (text, { ok }) => context.paint(ok, text)
			}
		]
	});
	return items.every(({ ok }) => ok) ? EXIT.done : EXIT.no;
}
async function healthChecks(context) {
	const admin = await context.admin();
	const [{ brokers }, topics, quorum] = await Promise.all([
		admin.describeCluster(context.call),
		admin.describeTopics([], context.call),
		admin.describeQuorum(context.call)
	]);
	const directories = await directoryCheck(context, brokers);
	return [
		quorumCheck(quorum),
		brokerCheck(brokers),
		directories,
		...partitionChecks(topics),
		...zoneChecks(zoneFindings(brokers, topics))
	];
}
function quorumCheck(quorum) {
	const { leaderId, voters } = quorum;
	const silent = silentVoters(quorum);
	const names = silent.map(({ nodeId }) => nodeId).join(",");
	const leader = leaderId < 0 ? "no leader" : `leader ${leaderId} of ${voters.length} voters`;
	return {
		check: "controllers",
		ok: leaderId >= 0 && silent.length === 0,
		detail: names === "" ? leader : `${leader}, silent: ${names}`
	};
}
function brokerCheck(brokers) {
	const fenced = brokers.filter((broker) => broker.fenced).map(({ brokerId }) => brokerId);
	const detail = fenced.length === 0 ? `${brokers.length} active` : `${fenced.length} of ${brokers.length} fenced: ${fenced.join(",")}`;
	return {
		check: "brokers",
		ok: brokers.length > 0 && fenced.length === 0,
		detail
	};
}
const DIRECTORIES_TIMEOUT_MS = 3e3;
async function directoryCheck(context, brokers) {
	const admin = await context.admin();
	const timeoutMs = Math.min(context.call.timeoutMs, DIRECTORIES_TIMEOUT_MS);
	const living = brokers.filter(({ fenced }) => !fenced);
	let onlineCount = 0;
	const details = (await Promise.all(living.map(async ({ brokerId }) => {
		try {
			const directories = await admin.describeLogDirs(brokerId, {
				...context.call,
				timeoutMs
			});
			const offline = directories.filter(({ problem }) => problem !== "");
			onlineCount += directories.length - offline.length;
			return offline.map((each) => problemOf(brokerId, each));
		} catch (error) {
			const explained = explain(error);
			if (explained === void 0 || explained.exitCode === EXIT.interrupted) throw error;
			return explained.code === "UNSUPPORTED_VERSION" ? [] : [`broker ${brokerId} did not report its directories: ${explained.message}`];
		}
	}))).flat();
	const isWell = details.length === 0;
	return {
		check: "data-directories",
		ok: isWell,
		detail: isWell ? `${onlineCount} online` : details.join("; ")
	};
}
function problemOf(brokerId, directory) {
	const name = nameOf(directory);
	const command = `npx moldau broker replace-directory ${brokerId} ${name}`;
	return `broker ${brokerId} cannot use ${name} (${directory.problem}); if it is lost for good: ${command}`;
}
function partitionChecks(topics) {
	const { all, offline, waiting, lacking } = partitionFindings(topics);
	return [
		{
			check: "offline-partitions",
			ok: offline.length === 0,
			detail: listOf(offline, all.length)
		},
		{
			check: "offline-replicas",
			ok: waiting.length === 0,
			detail: listOf(waiting, all.length)
		},
		{
			check: "under-replicated",
			ok: lacking.length === 0,
			detail: listOf(lacking, all.length)
		}
	];
}
function zoneChecks({ total, underMinimum, narrow }) {
	if (total === 0) return [];
	const advice = narrow.length === 0 ? "" : "; spread them: npx moldau reassign apply TOPIC";
	return [{
		check: "under-min-zones",
		ok: underMinimum.length === 0,
		detail: listOf(underMinimum, total)
	}, {
		check: "in-too-few-zones",
		ok: narrow.length === 0,
		detail: `${listOf(narrow, total)}${advice}`
	}];
}
const NAMES_SHOWN_MAX = 5;
function listOf(partitions, total) {
	const shown = partitions.slice(0, NAMES_SHOWN_MAX).map(({ name }) => name);
	const more = partitions.length > shown.length ? ",..." : "";
	return `${partitions.length} of ${total}${shown.length > 0 ? `: ${shown.join(",")}${more}` : ""}`;
}
async function describeQuorum(context) {
	const quorum = await (await context.admin()).describeQuorum(context.call);
	const { clusterId, leaderId, epoch, commitOffset } = quorum;
	const row = (member, role) => {
		return {
			...member,
			role,
			clusterId,
			leaderId,
			epoch,
			commitOffset
		};
	};
	const items = [...quorum.voters.map((member) => row(member, member.nodeId === leaderId ? "leader" : "voter")), ...quorum.observers.map((member) => row(member, "observer"))];
	context.note(`cluster ${clusterId}, term ${epoch}, committed to ${commitOffset}`);
	return await context.show({
		kind: "QuorumMemberList",
		items,
		columns: [
			{
				header: "ID",
				value: (member) => member.nodeId,
				right: true
			},
			{
				header: "ROLE",
				value: (member) => member.role
			},
			{
				header: "ADDRESS",
				value: (member) => member.address
			},
			{
				header: "LOG-END",
				value: (member) => member.logEndOffset < 0n ? "?" : member.logEndOffset,
				right: true
			},
			{
				header: "CONTACT-MS",
				value: (member) => member.lastContactMs < 0 ? "?" : member.lastContactMs,
				right: true
			},
			{
				header: "DIRECTORY",
				value: (member) => member.directoryId
			}
		]
	});
}
async function addVoter(context, options) {
	const { id, directory, address } = options;
	await (await context.admin()).addVoter({
		nodeId: id,
		directoryId: directory,
		address
	}, context.call);
	context.note(`controller ${id} is a voter now`);
	return await describeQuorum(context);
}
async function removeVoter(context, options) {
	const { id, directory } = options;
	await context.confirm(`this removes controller ${id} from the voters: the quorum may then survive one failure less`);
	await (await context.admin()).removeVoter({
		nodeId: id,
		directoryId: directory
	}, context.call);
	context.note(`controller ${id} is no longer a voter`);
	return await describeQuorum(context);
}
// packages/tools/cli/src/commands/connect/rest-client.ts
const RESPONSE_BYTES_MAX = 67108864;
const PASSWORD_VARIABLE$1 = "MOLDAU_CONNECT_PASSWORD";
const REFUSALS = {
	400: ["INVALID_REQUEST", ""],
	401: ["AUTHENTICATION_FAILED", `give --user, and the password in ${PASSWORD_VARIABLE$1}`],
	404: ["NOT_FOUND", "see what exists with npx moldau connect list, or npx moldau connect plugins"],
	409: ["CONFLICT", "run the command again"]
};
async function restClient(context, options) {
	const { env, directory } = context.io;
	const { url: given = env["MOLDAU_CONNECT_URL"] || "http://127.0.0.1:8083", user = env["MOLDAU_CONNECT_USER"], ca = env["MOLDAU_CONNECT_CA"] } = options;
	const url = URL.canParse(given) ? new URL(given) : void 0;
	if (url?.protocol !== "http:" && url?.protocol !== "https:") throw usageError("the address of the worker is not a URL", "write --url http://HOST:PORT");
	if (url.username !== "" || url.password !== "") throw usageError("the URL must not have a login", `give --user, and the password in ${PASSWORD_VARIABLE$1}`);
	if (user && url.protocol === "http:" && !isLoopback(url.hostname.replace(/^\[|\]$/g, ""))) context.note(`the password goes to ${url.host} without TLS`);
	const isTyped = env[PASSWORD_VARIABLE$1] === void 0 && context.io.stdin.isTTY === true;
	const settings = {
		...user && { auth: `${user}:${await readSecret(`password of ${user}`, isTyped ? {} : { env: PASSWORD_VARIABLE$1 }, context.io)}` },
		...ca && { ca: Buffer.from(await readSmallFile(path.resolve(directory, ca))) },
		headers: {
			accept: "application/json",
			"content-type": "application/json"
		},
		agent: false
	};
	return async (method, parts, { query, body } = {}) => {
		const { timeoutMs, signal: interrupted } = context.call;
		const signal = AbortSignal.any([interrupted, AbortSignal.timeout(boundedDelayMs(timeoutMs))]);
		const target = [url.pathname.replace(/\/$/, ""), ...parts.map(segment)].join("/") + (query === void 0 ? "" : `?${query}`);
		const answer = await new Promise((resolve, reject) => {
			(url.protocol === "https:" ? request$1 : request)(url, {
				...settings,
				method,
				path: target,
				signal
			}, resolve).on("error", reject).end(body === void 0 ? void 0 : JSON.stringify(body));
		}).then(async (response) => ({
			status: response.statusCode ?? 0,
			bytes: await readUpTo(response, RESPONSE_BYTES_MAX)
		})).catch((error) => {
			if (interrupted.aborted) throw new CliError("ABORTED", "the command was interrupted", { exitCode: EXIT.interrupted });
			throw new CliError(signal.aborted ? "TIMED_OUT" : "UNREACHABLE", `no answer from ${url.origin}: ${signal.aborted ? `none in ${context.options.timeout}` : error.message}`, {
				exitCode: EXIT.unreachable,
				hint: /certificate/.test(error.message) ? "name its authority with --ca" : "start a worker with npx moldau connect worker, or name one with --url"
			});
		});
		return bodyOf(answer.status, answer.bytes);
	};
}
function segment(part) {
	if (/^\.{0,2}$/.test(part) || /\p{Cs}/u.test(part)) throw usageError(`${JSON.stringify(part)} is not a name`);
	return encodeURIComponent(part);
}
function bodyOf(status, bytes) {
	if (bytes === void 0) throw strange(`has more than ${RESPONSE_BYTES_MAX} bytes`);
	const body = jsonOf(Buffer.from(bytes).toString());
	if (status >= 200 && status < 300) {
		if (body === void 0 && bytes.length > 0) throw strange("is not JSON");
		return body;
	}
	const [code, hint] = REFUSALS[status] ?? ["FAILED", ""];
	throw new CliError(code, textIn(body, "message") || `the server answered with the status ${status}`, {
		exitCode: EXIT.someFailed,
		hint
	});
}
function strange(problem) {
	return new CliError("FAILED", `the answer ${problem}`, {
		exitCode: EXIT.someFailed,
		hint: "check that --url names a worker"
	});
}
function jsonOf(text) {
	try {
		return JSON.parse(text);
	} catch (error) {
		if (error instanceof SyntaxError) return void 0;
		throw error;
	}
}
function isObject(json) {
	return typeof json === "object" && json !== null && !Array.isArray(json);
}
function valueIn(json, ...names) {
	return names.reduce((outer, name) => isObject(outer) && Object.hasOwn(outer, name) ? outer[name] : void 0, json);
}
function textIn(json, ...names) {
	const value = valueIn(json, ...names);
	return typeof value === "string" ? value : "";
}
function listIn(json, ...names) {
	const value = valueIn(json, ...names);
	if (!Array.isArray(value)) throw strange("lacks a list");
	return value;
}
function entriesIn(json, ...names) {
	const value = valueIn(json, ...names);
	if (!isObject(value)) throw strange("lacks an object");
	return Object.entries(value);
}
async function forEachName(names, work) {
	const items = [];
	const errors = [];
	for (const name of new Set(names)) try {
		items.push(await work(name));
	} catch (error) {
		if (!(error instanceof CliError) || error.exitCode !== EXIT.someFailed || error.code === "AUTHENTICATION_FAILED") throw error;
		errors.push({
			name,
			code: error.code,
			message: error.message,
			hint: error.hint
		});
	}
	return {
		items,
		errors
	};
}
// packages/tools/cli/src/commands/connect/definitions.ts
const JSON_START = /^\s*[[{]/;
async function readDefinitions(directory, files) {
	const definitions = [];
	for (const file of files) {
		const text = await readSmallText(path.resolve(directory, file), (bytes) => JSON_START.test(propertiesText(bytes)) ? savedText(bytes) : propertiesText(bytes));
		const items = JSON_START.test(text) || /\.json$/i.test(file) ? [parseJson(text, file)].flat() : [propertiesOf(text, file)];
		for (const [index, item] of items.entries()) {
			const definition = definitionOf(item, items.length > 1 ? `${file}, connector ${index + 1}` : file);
			if (definitions.some(({ name }) => name === definition.name)) throw usageError(`${file}: the connector ${definition.name} is defined twice`);
			definitions.push(definition);
		}
	}
	return definitions;
}
function propertiesOf(text, file) {
	try {
		return Object.fromEntries(parseProperties(text, file).map(({ name, value }) => [name, value]));
	} catch (error) {
		throw error instanceof ConfigError ? usageError(error.message) : error;
	}
}
function parseJson(text, file) {
	try {
		return JSON.parse(text);
	} catch (error) {
		if (!(error instanceof SyntaxError)) throw error;
		const [, position] = /at position (\d+)/.exec(error.message) ?? [];
		const where = position === void 0 ? "" : ` in line ${text.slice(0, Number(position)).split(/\r\n?|\n/).length}`;
		throw usageError(`${file} is not valid JSON${where}`, "JSON has double quotes, no comments, and no comma before } or ]");
	}
}
function definitionOf(item, where) {
	if (!isObject(item)) throw usageError(`${where}: a connector must be an object`);
	const nested = valueIn(item, "config");
	const config = new Map(Object.entries(isObject(nested) ? nested : item).map(([setting, value]) => [setting, settingOf(value, `${where}: ${setting}`)]));
	const [name = "", other = name] = [item["name"], config.get("name")].flatMap((each) => typeof each === "string" ? [each.trim()] : []);
	if (name === "" || !config.get("connector.class")?.trim()) throw usageError(`${where}: a connector needs a name and a connector.class`);
	if (other !== name) throw usageError(`${where}: the connector has two different names`);
	const stray = isObject(nested) ? Object.keys(item).find((key) => ![
		"name",
		"config",
		"initial_state",
		"tasks",
		"type"
	].includes(key)) : void 0;
	if (stray !== void 0) throw usageError(`${where}: ${stray} stands outside of "config"`);
	return {
		name,
		config: config.set("name", name),
		initialState: isObject(nested) ? item["initial_state"] : void 0
	};
}
function settingOf(value, where) {
	if (typeof value === "string" || typeof value === "boolean") return String(value);
	if (typeof value === "number" && Math.abs(value) <= Number.MAX_SAFE_INTEGER) return String(value);
	throw usageError(`${where} must be a string`, "write a list as \"a,b\", and a long number in quotes");
}
// packages/tools/cli/src/commands/topic-lookup.ts
const TOPIC_NEWS_MS = 2e3;
const RETRY_MS = 100;
async function findTopic(context, name) {
	const admin = await context.admin();
	const { signal, timeoutMs } = context.call;
	const deadlineMs = performance.now() + Math.min(timeoutMs, TOPIC_NEWS_MS);
	for (;;) {
		try {
			const [found] = await admin.describeTopics([name], context.call);
			if (found !== void 0) return found;
		} catch (error) {
			if (!(explain(error)?.code === "UNKNOWN_TOPIC_OR_PARTITION") || performance.now() > deadlineMs || signal.aborted) throw error;
		}
		await setTimeout(RETRY_MS);
	}
}
function checkPartitions({ name, partitions }, wanted) {
	const missing = wanted.find((partition) => partition >= partitions.length);
	if (missing === void 0) return;
	throw usageError(`topic ${name} has partitions 0 to ${partitions.length - 1}, not ${missing}`);
}
// packages/tools/cli/src/commands/record-places.ts
async function placesOf(context, topics, wanted, start) {
	const admin = await context.admin();
	const partitions = (await admin.describeTopics(topics, context.call)).flatMap((topic) => partitionsOf(topic, wanted));
	const ask = (at) => offsetsAt(context, admin, partitions, at);
	const [firsts, ends] = await Promise.all([ask("earliest"), ask("latest")]);
	const times = start.kind === "time" ? await ask({ timestamp: start.timestamp }) : [];
	return partitions.map((each, index) => {
		const held = {
			...each,
			first: firsts[index] ?? 0n,
			end: ends[index] ?? 0n
		};
		return {
			...held,
			start: startIn(context, held, start, times[index] ?? -1n)
		};
	});
}
function partitionsOf(topic, wanted) {
	checkPartitions(topic, wanted ?? []);
	return topic.partitions.filter(({ partition }) => wanted === void 0 || wanted.includes(partition)).map(({ partition }) => ({
		topic: topic.name,
		partition
	}));
}
async function offsetsAt(context, admin, partitions, at) {
	return (await admin.listOffsets(partitions.map((each) => ({
		...each,
		at
	})), context.call)).map(({ offset }) => offset);
}
function startIn(context, held, start, time) {
	const { topic, partition, first, end } = held;
	switch (start.kind) {
		case "start":
			if (first + start.plus <= end) return first + start.plus;
			context.note(`${topic}/${partition} has only ${counted(end - first, "record")}: starting at its end`);
			return end;
		case "end": return start.minus < end - first ? end - start.minus : first;
		case "offset":
			if (start.offset >= first && start.offset <= end) return start.offset;
			throw notThere(held, start.offset);
		case "time": return time < 0n ? end : time;
	}
}
function notThere({ topic, partition, first, end }, wanted) {
	const holds = first === end ? `has no records, and its next offset is ${end}` : `has offsets ${first} to ${end - 1n}`;
	return new CliError("OFFSET_OUT_OF_RANGE", `${topic}/${partition} ${holds}: ${wanted} is out of range`, {
		exitCode: EXIT.someFailed,
		hint: "start at start or end, or choose partitions with -p; npx moldau topic describe NAME shows the offsets"
	});
}
// packages/tools/cli/src/commands/group.ts
async function listGroups(context) {
	const items = await (await context.admin()).listGroups(context.call);
	return await context.show({
		kind: "GroupList",
		items,
		columns: [
			{
				header: "GROUP",
				value: (group) => group.groupId
			},
			{
				header: "STATE",
				value: (group) => group.state
			},
			{
				header: "TYPE",
				value: (group) => group.protocolType
			}
		]
	});
}
const PARTITION = [
	{
		header: "GROUP",
		value: (row) => row.group
	},
	{
		header: "TOPIC",
		value: (row) => row.topic
	},
	{
		header: "PARTITION",
		value: (row) => row.partition,
		right: true
	},
	{
		header: "COMMITTED",
		value: (row) => row.committedOffset ?? "-",
		right: true
	},
	{
		header: "END",
		value: (row) => row.endOffset ?? "?",
		right: true
	},
	{
		header: "LAG",
		value: (row) => row.lag ?? "?",
		right: true
	},
	{
		header: "MEMBER",
		value: (row) => row.memberId
	}
];
const MEMBER = [
	{
		header: "GROUP",
		value: (row) => row.group
	},
	{
		header: "MEMBER",
		value: (row) => row.memberId
	},
	{
		header: "INSTANCE",
		value: (row) => row.instanceId
	},
	{
		header: "CLIENT",
		value: (row) => row.clientId
	},
	{
		header: "HOST",
		value: (row) => row.host
	},
	{
		header: "PARTITIONS",
		value: (row) => row.assignment.length,
		right: true
	},
	{
		header: "TOPICS",
		value: (row) => row.topics.join(",")
	}
];
async function describeGroups(context, names, { members: ofMembers = false }) {
	const { groups, errors } = await describeEach(context, await context.admin(), names);
	for (const { groupId, state, protocol, members, partitions, coordinatorId } of groups) {
		const lag = partitions.reduce((sum, each) => sum + (each.lag ?? 0n), 0n);
		const shares = protocol === "" ? "" : `, ${protocol}`;
		context.note(`${groupId}: ${state}${shares}, ${counted(members.length, "member")}, ${counted(lag, "record")} behind, coordinator ${coordinatorId}`);
	}
	if (ofMembers) {
		const items = groups.flatMap(({ groupId, members }) => members.map((each) => ({
			group: groupId,
			...each
		})));
		return await context.show({
			kind: "GroupMemberList",
			items,
			columns: MEMBER,
			errors
		});
	}
	const items = groups.flatMap(({ groupId, state, partitions }) => partitions.map(({ topic, partition, committedOffset = null, endOffset = null, lag = null, memberId }) => {
		return {
			group: groupId,
			state,
			topic,
			partition,
			committedOffset,
			endOffset,
			lag,
			memberId
		};
	}));
	return await context.show({
		kind: "GroupPartitionList",
		items,
		columns: PARTITION,
		errors
	});
}
const GROUP = [{
	header: "GROUP",
	value: (row) => row.group
}];
async function deleteGroups(context, names) {
	const kind = "DeletedGroupList";
	const admin = await context.admin();
	const { groups, errors } = await describeEach(context, admin, names);
	const active = groups.filter(({ state }) => state !== "Empty");
	const refused = [...errors, ...active.map(activeError)];
	const going = groups.filter(({ state }) => state === "Empty");
	if (going.length === 0) return await context.show({
		kind,
		items: [],
		columns: GROUP,
		errors: refused
	});
	const offsets = going.reduce((sum, { partitions }) => sum + partitions.length, 0);
	const found = going.map(({ groupId }) => groupId);
	const what = `this deletes ${found.join(", ")} with its committed offsets (${counted(offsets, "partition")})`;
	if (context.options.dryRun === true) {
		context.note(`${what}: --dry-run, nothing was deleted`);
		return await context.show({
			kind,
			items: [],
			columns: GROUP,
			errors: refused
		});
	}
	const typed = {
		text: String(found.length),
		what: "the number of groups"
	};
	await context.confirm(what, found.length > 1 ? typed : void 0);
	const items = [];
	for (const group of found) try {
		await admin.deleteGroup(group, context.call);
		items.push({ group });
	} catch (error) {
		refused.push(itemError(group, error));
	}
	return await context.show({
		kind,
		items,
		columns: GROUP,
		errors: refused
	});
}
function activeError({ groupId, state, members }) {
	return {
		name: groupId,
		code: "NON_EMPTY_GROUP",
		message: `group ${groupId} is ${state}, with ${counted(members.length, "member")}: it must be empty`,
		hint: `stop its consumers; npx moldau group describe ${groupId} --members shows them`
	};
}
async function describeEach(context, admin, names) {
	const groups = [];
	const errors = [];
	for (const name of new Set(names)) try {
		groups.push(await admin.describeGroup(name, context.call));
	} catch (error) {
		errors.push(itemError(name, error));
	}
	return {
		groups,
		errors
	};
}
function itemError(name, error) {
	const explained = error instanceof Error && "code" in error && OF_GROUP.has(String(error.code)) ? explain(error) : void 0;
	if (explained === void 0) throw error;
	return {
		name,
		code: explained.code,
		message: explained.message,
		hint: explained.hint
	};
}
const OF_GROUP = /* @__PURE__ */ new Set([
	"GROUP_ID_NOT_FOUND",
	"NON_EMPTY_GROUP",
	"INVALID_GROUP_ID"
]);
// packages/tools/cli/src/connection/bootstrap.ts
const DATA_DIRECTORY = ".moldau";
const DEFAULT_ADDRESSES = [
	"127.0.0.1:19100",
	"127.0.0.1:19101",
	"127.0.0.1:19102"
];
async function bootstrapAddresses(named, io) {
	if (named === void 0 || named === "") {
		const found = (await localBrokers(io.directory)).map(({ grpc }) => grpc);
		return found.length > 0 ? found : DEFAULT_ADDRESSES;
	}
	const addresses = addressList(named);
	const local = await localBrokers(io.directory);
	return [...new Set(addresses.map((each) => local.find(({ kafka }) => isSameHere(each, kafka))?.grpc ?? each))];
}
function addressList(named) {
	if (named.includes("@")) throw usageError("an address cannot contain a login", "npx moldau profile create --help");
	const addresses = named.split(",").map((address) => address.trim()).filter((address) => address !== "");
	if (addresses.length === 0) throw usageError(`${JSON.stringify(named)} contains no address`, "write HOST:PORT,HOST:PORT");
	for (const address of addresses) if (!/^.+:\d+$/.test(address)) throw usageError(`${JSON.stringify(address)} is not an address`, "write HOST:PORT,HOST:PORT");
	return addresses;
}
async function localBrokers(directory) {
	const data = path.join(directory, DATA_DIRECTORY);
	const names = await namesIn(data);
	return (await Promise.all(names.map((name) => readNodeInfo(path.join(data, name))))).filter((node) => node !== void 0).filter(({ role }) => role !== "controller");
}
function isSameHere(address, kafka) {
	return kafka !== void 0 && address.replace(/^(localhost|\[::1\]):/, "127.0.0.1:") === kafka;
}
async function namesIn(directory) {
	try {
		return (await readdir(directory)).sort();
	} catch (error) {
		if (error instanceof Error && "code" in error && (error.code === "ENOENT" || error.code === "ENOTDIR")) return [];
		throw error;
	}
}
// packages/tools/cli/src/connection/client-credentials.ts
const REQUEST_MS_MAX = 1e4;
async function requestToken(credentials) {
	const { endpoint, clientId, clientSecret, scope, isEncoded } = credentials;
	const failed = (why) => new CliError("FAILED", `${endpoint.origin}${endpoint.pathname} ${why}`, { exitCode: EXIT.someFailed });
	const pair = [clientId, clientSecret].map((each) => isEncoded ? encodeURIComponent(each) : each).join(":");
	const response = await fetch(endpoint, {
		method: "POST",
		headers: {
			accept: "application/json",
			authorization: `Basic ${Buffer.from(pair).toString("base64")}`
		},
		body: new URLSearchParams({
			grant_type: "client_credentials",
			...scope !== void 0 && { scope }
		}),
		redirect: "manual",
		signal: AbortSignal.timeout(REQUEST_MS_MAX)
	}).catch((error) => {
		throw failed(`cannot be reached: ${error instanceof Error ? error.cause ?? error.name : error}`);
	});
	const body = await inputUpTo(response.body ?? [], SECRET_BYTES_MAX, "the answer of the OAuth server");
	const { access_token: token, error } = fieldsOf(Buffer.from(body).toString());
	if (response.ok && typeof token === "string") return token;
	throw failed(`answered ${response.status} ${typeof error === "string" ? error : "without a token"}`);
}
function fieldsOf(text) {
	try {
		return { ...JSON.parse(text) };
	} catch (error) {
		if (error instanceof SyntaxError) return {};
		throw error;
	}
}
// packages/tools/cli/src/connection/jaas.ts
const TOKEN = /\/\*[\s\S]*?(?:\*\/|$)|\/.*|(["'])((?:\\.|(?!\1)[^\\\n])*)\1?|([^\s"'/=;]+)|([=;])/g;
const ESCAPES = {
	a: "\x07",
	b: "\b",
	f: "\f",
	n: "\n",
	r: "\r",
	t: "	",
	v: "\v"
};
function jaasOptions(text) {
	const words = [];
	let shape = "";
	for (const [, , quoted, bare, sign] of text.matchAll(TOKEN)) {
		const word = quoted === void 0 ? bare : unescaped(quoted);
		if (word !== void 0) words.push(word);
		shape += word === void 0 ? sign ?? "" : "w";
	}
	if (!/^ww(?:w=w)*;$/.test(shape) || !/^(?:required|requisite|sufficient|optional)$/i.test(words[1] ?? "")) throw usageError("sasl.jaas.config is malformed", "write MODULE required username=\"NAME\" password=\"SECRET\";");
	const options = /* @__PURE__ */ new Map();
	for (let at = 2; at < words.length; at += 2) options.set(words[at] ?? "", words[at + 1] ?? "");
	return options;
}
function unescaped(text) {
	return text.replace(/\\(?:([0-3]?[0-7]{1,2})|(.))/g, (_, octal, letter) => octal === void 0 ? ESCAPES[letter] ?? letter : String.fromCharCode(Number.parseInt(octal, 8)));
}
// packages/tools/cli/src/connection/tls-files.ts
async function readTls(files) {
	const { trustStore, trustStorePassword, keyStore, key, keyPassword, keyStorePassword: storePassword } = files;
	if (key !== void 0 && keyStore === void 0) throw usageError("there is a key, but no certificate");
	const ca = trustStore && await opened(trustStore, readTrustStore(await bytesOf(trustStore), trustStorePassword));
	if (keyStore === void 0) return { ca };
	const bytes = Buffer.concat(await Promise.all((key ? [keyStore, key] : [keyStore]).map(bytesOf)));
	return {
		ca,
		...await opened(keyStore, readKeyStore(bytes, {
			storePassword,
			keyPassword
		}))
	};
}
async function bytesOf(source) {
	return typeof source === "string" ? await readSmallFile(source) : source;
}
async function opened(source, opening) {
	try {
		return await opening;
	} catch (error) {
		if (!(error instanceof KeyStoreError)) throw error;
		throw usageError(`${typeof source === "string" ? source : "a value in PEM"}: ${error.message}`);
	}
}
// packages/tools/cli/src/connection/command-config.ts
const PROTOCOLS = [
	"plaintext",
	"ssl",
	"sasl_plaintext",
	"sasl_ssl"
];
const MECHANISMS$1 = [
	"plain",
	"scram-sha-256",
	"scram-sha-512",
	"oauthbearer"
];
const ENDPOINT = "sasl.oauthbearer.token.endpoint.url";
const EXTENSION$1 = "extension_";
const ALIASES = /* @__PURE__ */ new Map([
	["sasl.mechanisms", "sasl.mechanism"],
	["ssl.ca.location", "ssl.truststore.location"],
	["ssl.certificate.location", "ssl.keystore.location"],
	["sasl.oauthbearer.client.id", "sasl.oauthbearer.client.credentials.client.id"],
	["sasl.oauthbearer.client.secret", "sasl.oauthbearer.client.credentials.client.secret"]
]);
async function readCommandConfig(file, { directory }) {
	const text = await readSmallText(path.resolve(directory, file));
	try {
		const settings = settingsOf(text, file);
		const servers = settings.get("bootstrap.servers")?.replaceAll(/\b\w+:\/\//g, "");
		return {
			bootstrapServer: servers ? `kafka://${servers}` : void 0,
			security: await securityOf$1(settings, directory)
		};
	} catch (error) {
		if (error instanceof CliError) throw usageError(`${file}: ${error.message}`, error.hint);
		throw error instanceof ConfigError ? usageError(error.message) : error;
	}
}
async function commandConfigFiles(file, directory) {
	const own = path.resolve(directory, file);
	const settings = settingsOf(await readSmallText(own), file);
	return [own, ...[
		"truststore",
		"keystore",
		"key"
	].flatMap((name) => settings.get(`ssl.${name}.location`) || []).map((store) => path.resolve(directory, store))];
}
function settingsOf(text, file) {
	return new Map(parseProperties(text, file).map(({ name, value }) => [ALIASES.get(name) ?? name, value.trim()]));
}
async function securityOf$1(settings, directory) {
	if (settings.has("config.providers")) throw usageError("config.providers is not supported", "a profile reads secrets from commands and variables");
	if (![...settings.keys()].some((name) => /^(?:security\.protocol$|ssl\.|sasl\.)/.test(name))) return {};
	const protocol = choice(settings, "security.protocol", PROTOCOLS);
	return {
		tls: protocol.endsWith("ssl") ? await tlsOf$1(settings, directory) : void 0,
		sasl: protocol.startsWith("sasl") ? saslOf$1(settings) : void 0
	};
}
async function tlsOf$1(settings, directory) {
	const value = (name) => settings.get(`ssl.${name}`) || void 0;
	const file = (name) => {
		const location = value(`${name}.location`);
		return location && path.resolve(directory, location);
	};
	const inline = (name) => {
		const pem = value(name);
		return pem === void 0 ? void 0 : Buffer.from(pem);
	};
	const stores = await readTls({
		trustStore: inline("truststore.certificates") ?? file("truststore"),
		trustStorePassword: value("truststore.password"),
		keyStore: inline("keystore.certificate.chain") ?? file("keystore"),
		keyStorePassword: value("keystore.password"),
		key: inline("keystore.key") ?? file("key"),
		keyPassword: value("key.password")
	});
	const identification = settings.get("ssl.endpoint.identification.algorithm");
	return {
		...stores,
		checkHostName: identification !== "" && identification !== "none",
		...value("enabled.protocols") === "TLSv1.3" && { minVersion: "TLSv1.3" }
	};
}
function saslOf$1(settings) {
	const mechanism = choice(settings, "sasl.mechanism", MECHANISMS$1);
	const entry = settings.get("sasl.jaas.config");
	const jaas = entry === void 0 ? /* @__PURE__ */ new Map() : jaasOptions(entry);
	if (mechanism === "oauthbearer") {
		const extensions = [...jaas].flatMap(([name, value]) => name.startsWith(EXTENSION$1) ? [[name.slice(10), value]] : []);
		return {
			mechanism,
			token: providerOf(settings, jaas),
			extensions: Object.fromEntries(extensions)
		};
	}
	const [username, password] = ["username", "password"].map((name) => jaas.get(name) ?? settings.get(`sasl.${name}`));
	if (!username || !password) throw usageError("sasl.jaas.config needs username and password");
	return {
		mechanism,
		username,
		password,
		tokenAuth: jaas.get("tokenauth")?.toLowerCase() === "true"
	};
}
function providerOf(settings, jaas) {
	const endpoint = URL.parse(settings.get(ENDPOINT) ?? "");
	if (endpoint?.href.startsWith("file:///")) return async () => (await readSmallText(fileURLToPath(endpoint))).trim();
	if (endpoint === null || !/^https?:$/.test(endpoint.protocol)) throw usageError(`${ENDPOINT} must begin with https://, http:// or file:///`);
	const clientId = settings.get("sasl.oauthbearer.client.credentials.client.id") ?? jaas.get("clientId");
	const clientSecret = settings.get("sasl.oauthbearer.client.credentials.client.secret") ?? jaas.get("clientSecret");
	if (!clientId || !clientSecret) throw usageError("sasl.jaas.config needs clientId and clientSecret");
	const scope = settings.get("sasl.oauthbearer.scope") ?? jaas.get("scope");
	const isEncoded = settings.get("sasl.oauthbearer.header.urlencode") === "true";
	return () => requestToken({
		endpoint,
		clientId,
		clientSecret,
		scope,
		isEncoded
	});
}
function choice(settings, name, choices) {
	const found = choices.find((each) => each === settings.get(name)?.toLowerCase());
	if (found === void 0) throw usageError(`${name} must be one of ${choices.join(", ").toUpperCase()}`);
	return found;
}
// packages/tools/cli/src/connection/profile.ts
const FILES = [
	"commandConfig",
	"ca",
	"cert",
	"key"
];
const TEXTS = [
	"bootstrapServer",
	"keyPasswordEnv",
	"keyPasswordCommand",
	"user",
	"mechanism",
	"passwordEnv",
	"passwordCommand",
	"tokenEnv",
	"tokenCommand"
];
const SWITCHES = ["tls", "delegationToken"];
const MECHANISMS = [
	"scram-sha-256",
	"scram-sha-512",
	"plain"
];
const NEEDS = [
	["key", "cert"],
	["keyPasswordEnv", "cert"],
	["keyPasswordCommand", "cert"],
	["mechanism", "user"],
	["delegationToken", "user"],
	["passwordEnv", "user"],
	["passwordCommand", "user"]
];
const ALTERNATIVES = [
	[
		"commandConfig",
		"user",
		"tokenEnv",
		"tokenCommand"
	],
	["commandConfig", "tls"],
	["commandConfig", "ca"],
	["commandConfig", "cert"],
	["passwordEnv", "passwordCommand"],
	["keyPasswordEnv", "keyPasswordCommand"]
];
function checkProfile(given) {
	if (typeof given !== "object" || given === null || !("bootstrapServer" in given)) throw usageError("a profile needs addresses", "add -b HOST:PORT,HOST:PORT");
	for (const [name, value] of Object.entries(given)) checkOption(name, value);
	for (const [name, other] of NEEDS) if (name in given && !(other in given)) throw usageError(`${flagOf(name)} needs ${flagOf(other)}`);
	for (const names of ALTERNATIVES) {
		const found = names.filter((name) => name in given);
		if (found.length > 1) throw usageError(`${found.map(flagOf).join(" and ")} exclude each other`);
	}
}
function checkOption(name, value) {
	const flag = flagOf(name);
	if (SWITCHES.some((each) => each === name)) {
		if (typeof value !== "boolean") throw usageError(`${flag} must be true or false`);
		return;
	}
	if (![...FILES, ...TEXTS].some((each) => each === name)) throw usageError(`a profile has no option ${flag}`);
	if (typeof value !== "string" || value === "") throw usageError(`${flag} needs a text`);
	if (name.endsWith("Env") && !/^[A-Za-z_]\w*$/.test(value)) throw usageError(`${flag} needs the name of a variable, not its value`, "leave out the $");
	if (name === "mechanism" && !MECHANISMS.some((each) => each === value)) throw usageError(`${flag} must be one of ${MECHANISMS.join(", ")}`);
}
function flagOf(name) {
	return `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
function filesOf(profile, directory) {
	return Object.fromEntries(FILES.flatMap((name) => profile[name] === void 0 ? [] : [[name, path.resolve(directory, profile[name])]]));
}
function hasTls({ tls, ca, cert }) {
	return tls === true || ca !== void 0 || cert !== void 0;
}
function mechanismOf(profile) {
	if (profile.user !== void 0) return MECHANISMS.find((each) => each === profile.mechanism) ?? MECHANISMS[0];
	return (profile.tokenEnv ?? profile.tokenCommand) === void 0 ? void 0 : "oauthbearer";
}
async function securityOf(profile, io) {
	if (profile.commandConfig !== void 0) return (await readCommandConfig(profile.commandConfig, io)).security;
	return {
		tls: hasTls(profile) ? await tlsOf(profile, io) : void 0,
		sasl: await saslOf(profile, io)
	};
}
async function tlsOf(profile, io) {
	const { ca, cert, key, keyPasswordEnv: env, keyPasswordCommand: command } = profile;
	return await readTls({
		trustStore: ca,
		keyStore: cert,
		key,
		keyPassword: (env ?? command) !== void 0 ? await readSecret("password of the key", {
			env,
			command
		}, io) : void 0
	});
}
async function saslOf(profile, io) {
	const mechanism = mechanismOf(profile);
	if (mechanism === void 0) return void 0;
	if (mechanism === "oauthbearer") {
		const source = {
			env: profile.tokenEnv,
			command: profile.tokenCommand
		};
		return {
			mechanism,
			token: () => readSecret("token", source, io)
		};
	}
	const { user: username = "", passwordEnv: env, passwordCommand: command, delegationToken: tokenAuth } = profile;
	return {
		mechanism,
		username,
		password: await readSecret(`password of ${username}`, {
			env,
			command
		}, io),
		tokenAuth
	};
}
// packages/tools/cli/src/connection/profile-store.ts
const NAME = /^\w[\w.-]{0,63}$/;
const EXTENSION = ".json";
const CURRENT = "current";
const WRITABLE_BY_OTHERS = 18;
var ProfileStore = class {
	#directory;
	constructor({ MOLDAU_CONFIG_DIR, XDG_CONFIG_HOME, HOME }) {
		const shared = XDG_CONFIG_HOME || HOME && path.join(HOME, ".config");
		const own = MOLDAU_CONFIG_DIR || shared && path.join(shared, "moldau");
		this.#directory = own ? path.join(own, "profiles") : void 0;
	}
	names() {
		if (this.#directory === void 0 || !existsSync(this.#directory)) return [];
		return readdirSync(this.#directory).filter((file) => file.endsWith(EXTENSION)).map((file) => path.basename(file, EXTENSION)).sort();
	}
	mustHave(name) {
		if (!this.names().includes(name)) throw usageError(`there is no profile ${name}`, "npx moldau profile list");
	}
	async read(name) {
		this.mustHave(name);
		const file = this.#fileOf(name);
		const open = [file, path.dirname(file)].find((each) => (statSync(each).mode & WRITABLE_BY_OTHERS) !== 0);
		if (open !== void 0) throw usageError(`other users can change ${open}`, "check it, then run chmod go= on it");
		try {
			const profile = JSON.parse(await readSmallText(file));
			checkProfile(profile);
			return profile;
		} catch (error) {
			if (!(error instanceof SyntaxError || error instanceof CliError)) throw error;
			const why = error instanceof CliError ? error.message : "it is not JSON";
			throw usageError(`${file} is not a profile: ${why}`, "correct it, or create the profile again");
		}
	}
	write(name, profile) {
		replaceFile(this.#fileOf(name), JSON.stringify(profile, void 0, 2));
	}
	async delete(name) {
		if (await this.current() === name) this.use(void 0);
		rmSync(this.#fileOf(name));
	}
	async current() {
		if (this.#directory === void 0 || !existsSync(this.#path(CURRENT))) return void 0;
		return (await readSmallText(this.#path(CURRENT))).trim() || void 0;
	}
	use(name) {
		if (name === void 0) rmSync(this.#path(CURRENT), { force: true });
		else replaceFile(this.#path(CURRENT), name);
	}
	#fileOf(name) {
		if (NAME.test(name)) return this.#path(name + EXTENSION);
		throw usageError(`a profile cannot be named ${name}`, "use up to 64 letters, digits, dots, - and _");
	}
	#path(file) {
		if (this.#directory !== void 0) return path.join(this.#directory, file);
		throw usageError("there is no directory for profiles", "set HOME or MOLDAU_CONFIG_DIR");
	}
};
function replaceFile(file, text) {
	mkdirSync(path.dirname(file), {
		recursive: true,
		mode: 448
	});
	const draft = `${file}.${randomUUID()}`;
	writeFileSync(draft, `${text}\n`, {
		mode: 384,
		flag: "wx",
		flush: true
	});
	renameSync(draft, file);
}
// packages/tools/cli/src/connection/target.ts
async function findTarget(options, io, note) {
	if (options.commandConfig !== void 0) return await configuredTarget(options.commandConfig, options, io);
	const { MOLDAU_BOOTSTRAP_SERVER, MOLDAU_PROFILE } = io.env;
	const isExplicit = options.profile !== void 0;
	const named = options.bootstrapServer ?? (isExplicit ? void 0 : MOLDAU_BOOTSTRAP_SERVER);
	const store = new ProfileStore(io.env);
	const name = options.profile ?? (MOLDAU_PROFILE || await store.current());
	if (name !== void 0) {
		const profile = await store.read(name);
		const own = withSchemes(profile.bootstrapServer);
		const bootstrap = named ? withSchemes(named) : own;
		const foreign = bootstrap.find((address) => !own.includes(address));
		if (foreign === void 0) return {
			bootstrap,
			security: await securityOf(profile, io),
			profile: name
		};
		const problem = `${foreign} is not an address of profile ${name}`;
		if (isExplicit) throw usageError(problem, "leave out -b, or create a profile for this address");
		note(`${problem}: connecting without the profile`);
	}
	return {
		bootstrap: await bootstrapAddresses(named, io),
		security: {}
	};
}
async function configuredTarget(file, options, io) {
	if (options.profile !== void 0) throw usageError("--profile and --command-config exclude each other");
	const { bootstrapServer, security } = await readCommandConfig(file, io);
	const named = options.bootstrapServer ?? bootstrapServer ?? io.env["MOLDAU_BOOTSTRAP_SERVER"];
	if (!named) throw usageError(`${file} has no bootstrap.servers`, "add -b kafka://HOST:PORT");
	return {
		bootstrap: await bootstrapAddresses(named, io),
		security
	};
}
function withSchemes(list) {
	const addresses = addressList(list);
	const [scheme = ""] = /^.*:\/\//.exec(addresses[0] ?? "") ?? [];
	return addresses.map((address) => address.includes("://") ? address : scheme + address);
}
// packages/tools/cli/src/commands/schema/connection.ts
const PASSWORD_VARIABLE = "MOLDAU_REGISTRY_PASSWORD";
const HINTS = {
	401: `give --user and the password in ${PASSWORD_VARIABLE}, or a token in MOLDAU_REGISTRY_TOKEN`,
	404: "see what exists with npx moldau schema list --deleted",
	409: "see the changes with npx moldau schema diff SUBJECT -f FILE"
};
async function withRegistry(context, flags, work) {
	try {
		return await work(new RegistryClient(await optionsOf(context, flags)));
	} catch (error) {
		throw error instanceof RegistryError ? explained(error) : error;
	}
}
async function unlessMissing(call) {
	try {
		return await call;
	} catch (error) {
		if (error instanceof RegistryError && error.status === 404 && error.errorCode !== 404) return void 0;
		throw error;
	}
}
function versionOf(text = "latest") {
	if (text === "latest") return text;
	if (/^[1-9]\d{0,9}$/.test(text)) return Number(text);
	throw usageError(`${JSON.stringify(text)} is not a version`, "write a number from 1, or latest");
}
async function optionsOf(context, flags) {
	const { env, directory } = context.io;
	const { url = env["MOLDAU_REGISTRY_URL"] || "http://127.0.0.1:8081", ca = env["MOLDAU_REGISTRY_CA"] } = flags;
	const login = await loginOf(context, flags.user ?? env["MOLDAU_REGISTRY_USER"]);
	for (const each of url.split(",").flatMap((text) => URL.canParse(text) ? [new URL(text)] : [])) if ((login || each.password) && each.protocol === "http:" && !isLoopback(each.hostname.replace(/^\[|\]$/g, ""))) context.note(`the login goes to ${each.host} without TLS`);
	return {
		url,
		login,
		tls: ca ? { ca: await readSmallFile(path.resolve(directory, ca)) } : void 0
	};
}
async function loginOf({ io }, username) {
	const token = io.env["MOLDAU_REGISTRY_TOKEN"];
	if (!username) return token ? { token } : void 0;
	const isTyped = io.env[PASSWORD_VARIABLE] === void 0 && io.stdin.isTTY === true;
	return {
		username,
		password: await readSecret(`password of ${username}`, isTyped ? {} : { env: PASSWORD_VARIABLE }, io)
	};
}
function explained({ failure, message, status, errorCode }) {
	if (failure === "invalid-argument") return usageError(message);
	if (failure === "aborted") return new CliError("ABORTED", message, { exitCode: EXIT.interrupted });
	if (failure === "unreachable" || failure === "timed-out") return new CliError(failure === "timed-out" ? "TIMED_OUT" : "UNREACHABLE", message, {
		exitCode: EXIT.unreachable,
		hint: /certificate/.test(message) ? "name its authority with --ca" : "start a registry with npx moldau registry, or name one with --url"
	});
	if (errorCode === 404) return new CliError("FAILED", message, {
		exitCode: EXIT.someFailed,
		hint: "check that --url names a schema registry"
	});
	const code = (Object.entries(ERROR_CODES).find(([, code]) => code === errorCode)?.[0])?.replace(/[A-Z]/g, "_$&").toUpperCase() ?? (status === 401 ? "AUTHENTICATION_FAILED" : "FAILED");
	return new CliError(code, message, {
		exitCode: EXIT.someFailed,
		hint: HINTS[status] ?? ""
	});
}
// packages/tools/cli/src/commands/schema/schema-file.ts
const FILE_BYTES_MAX = 8388608;
const BY_EXTENSION = /* @__PURE__ */ new Map([[".avsc", "AVRO"], [".proto", "PROTOBUF"]]);
const AVRO_TYPES = [
	"record",
	"error",
	"enum",
	"fixed",
	"map",
	"bytes",
	"int",
	"long",
	"float",
	"double"
];
const SCHEMA_KEYWORD = /^(\$.+|type|properties|items|required|enum|const|not|if|(all|any|one)Of|definitions)$/;
async function readSchemaFile(context, target, { file, type, reference = [] }) {
	const given = SCHEMA_TYPES.find((each) => each === type?.toUpperCase());
	if (given === void 0 && type !== void 0) throw usageError("--type must be avro, json or protobuf");
	const text = await readText(context, file);
	if (text.trim() === "") throw usageError(`${file === "-" ? "standard input" : file} is empty`);
	const json = jsonOf(text);
	const definition = savedDefinition(json) ?? {
		schema: text,
		schemaType: given ?? BY_EXTENSION.get(path.extname(file).toLowerCase()) ?? typeOf(text, json)
	};
	const references = await Promise.all(reference.map((each) => referenceOf(context, target, each)));
	return {
		...definition,
		...given && { schemaType: given },
		...references.length > 0 && { references }
	};
}
async function readText({ io }, file) {
	if (file !== "-") return await readSmallText(path.resolve(io.directory, file), savedText, FILE_BYTES_MAX);
	return decodedText("standard input", await inputUpTo(inUtf8(io.stdin), FILE_BYTES_MAX, "standard input"), savedText);
}
function savedDefinition(json) {
	if (!isObject(json) || typeof json["schema"] !== "string" || json["type"] !== void 0) return void 0;
	const schemaType = SCHEMA_TYPES.find((each) => each === String(json["schemaType"] || "AVRO").toUpperCase());
	if (schemaType === void 0) throw usageError(`schemaType in the file must be one of ${SCHEMA_TYPES.join(", ")}`);
	const references = json["references"] ?? [];
	if (!Array.isArray(references) || !references.every(isReference)) throw usageError("references in the file must be a list of objects with name, subject and version");
	return {
		...json,
		schema: json["schema"],
		schemaType,
		references
	};
}
function isReference(json) {
	if (!isObject(json)) return false;
	return typeof json["name"] === "string" && typeof json["subject"] === "string" && Number.isInteger(json["version"]);
}
function typeOf(text, json) {
	if (typeof json === "boolean") return "JSON";
	if (!/^\s*["[{]/.test(text)) return "PROTOBUF";
	if (!isObject(json)) return json === void 0 && /"(\$schema|properties)"/.test(text) ? "JSON" : "AVRO";
	if (Object.keys(json).length > 0 && !Object.keys(json).some((name) => SCHEMA_KEYWORD.test(name))) throw usageError("the file looks like a record, not like a schema", "if it is a JSON Schema, add --type json");
	const { type, items, logicalType } = json;
	return AVRO_TYPES.includes(type) || logicalType !== void 0 || items !== void 0 && !("$schema" in json) && isAvroItem(items) ? "AVRO" : "JSON";
}
function isAvroItem(items) {
	return typeof items === "string" || isObject(items) && AVRO_TYPES.includes(items["type"]);
}
async function referenceOf(context, target, text) {
	const [, name, subject, version] = /^([^=]+)=(.+?)(?:@(\d+|latest))?$/s.exec(text) ?? [];
	if (name === void 0 || subject === void 0) throw usageError(`${JSON.stringify(text)} is not a reference`, "write --reference NAME=SUBJECT or NAME=SUBJECT@VERSION");
	const wanted = versionOf(version);
	if (wanted !== "latest") return {
		name,
		subject,
		version: wanted
	};
	return {
		name,
		subject,
		version: (await target.registry.version(qualified(subject, contextOf(target.subject)), wanted, context.call)).version
	};
}
// packages/tools/cli/src/commands/schema/show.ts
const COLUMNS = [
	{
		header: "SUBJECT",
		value: ({ subject }) => subject
	},
	{
		header: "VERSION",
		value: ({ version }) => version,
		right: true
	},
	{
		header: "ID",
		value: ({ id }) => id,
		right: true
	},
	{
		header: "TYPE",
		value: ({ schemaType }) => schemaType
	},
	{
		header: "REFERENCES",
		value: ({ references }) => references.map((each) => `${each.subject}@${each.version}`).join(",")
	}
];
const DELETED = {
	header: "DELETED",
	value: ({ deleted }) => deleted ?? ""
};
function list(context, subject, flags) {
	const { prefix, deleted } = flags;
	if (subject !== void 0 && prefix !== void 0) throw usageError("give a subject or --prefix, not both");
	return withRegistry(context, flags, async (registry) => {
		const found = [];
		if (subject !== void 0) for (const version of await registry.versions(subject, {
			...context.call,
			deleted
		})) found.push(await registry.version(subject, version, {
			...context.call,
			deleted
		}));
		const versions = subject === void 0 ? await registry.schemas({
			...context.call,
			subjectPrefix: prefix,
			deleted,
			latestOnly: true
		}) : found;
		return await context.show({
			kind: "SchemaVersionList",
			items: versions.map(({ schema: _text, ...others }) => others),
			columns: deleted ? [...COLUMNS, DELETED] : COLUMNS
		});
	});
}
function get$2(context, { subject, version }, flags) {
	const { id, deleted } = flags;
	return withRegistry(context, flags, async (registry) => {
		if (id !== void 0 && version === void 0) return await print(context, {
			id,
			...await registry.schemaById(id, {
				...context.call,
				subject
			})
		});
		if (id !== void 0 || subject === void 0) throw usageError("give a subject and its version, or --id");
		return await print(context, await registry.version(subject, versionOf(version), {
			...context.call,
			deleted
		}));
	});
}
function check(context, { subject, version }, flags) {
	return withRegistry(context, flags, async (registry) => {
		const schema = await readSchemaFile(context, {
			registry,
			subject
		}, flags);
		const options = {
			normalize: flags.normalize,
			version: version === void 0 ? void 0 : versionOf(version)
		};
		const { isCompatible, messages } = await registry.checkCompatibility(subject, schema, {
			...context.call,
			...options
		});
		await context.show({
			kind: "SchemaCheck",
			items: [{
				subject,
				compatible: isCompatible,
				messages
			}],
			columns: [{
				header: "SUBJECT",
				value: (item) => item.subject
			}, {
				header: "COMPATIBLE",
				value: ({ compatible }) => compatible
			}]
		});
		if (context.options.output === "table") await write(context.io.stdout, messages.map((message) => `${printableLines(message)}\n`).join(""));
		return isCompatible ? EXIT.done : EXIT.no;
	});
}
function readable({ schemaType, schema }) {
	return schemaType === "PROTOBUF" ? schema.trimEnd() : indentedJson(schema);
}
async function print(context, schema) {
	if (context.options.output !== "table") return await context.show({
		kind: "Schema",
		items: [schema],
		columns: []
	});
	const { id, version, schemaType, references } = schema;
	context.note(`${schemaType}, id ${id}${version === void 0 ? "" : `, version ${version}`}`);
	for (const each of references) context.note(`reference ${each.name}=${each.subject}@${each.version}`);
	const { stdout } = context.io;
	await write(stdout, `${stdout.isTTY === true ? printableLines(readable(schema)) : readable(schema)}\n`);
	return EXIT.done;
}
export { LOOK_INTERVAL_MS, MOVE_COLUMNS, ProfileStore, SECRET_BYTES_MAX, activeError, addVoter, addressList, alterAll, awaitMoves, check, checkPartitions, checkProfile, clusterHealth, clusterInfo, commandConfigFiles, deleteGroups, describeAll, describeGroups, describeQuorum, entriesIn, filesOf, findTarget, findTopic, forEachName, get$2 as get, hasTls, healthChecks, inputUpTo, isObject, isWholeTopic, jsonOf, keyOf, list, listBrokers, listGroups, listIn, listed, mechanismOf, nameOf, partitionOffsets, partitionsOf$1 as partitionsOf, placesOf, propertiesOf, readCommandConfig, readDefinitions, readSchemaFile, readSecret, readSmallFile, readSmallText, readable, removeVoter, replaceDirectory, restClient, runMoves, showPlan, textIn, topicOf, unlessMissing, valueIn, versionOf, withRegistry };
