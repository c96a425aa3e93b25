import { boundedDelayMs } from "./base.js";
import { TlsDialer, tlsErrorText } from "./core.js";
import { CliError, EXIT, explain, packageVersion, toJson, usageError } from "./cli.js";
import { healthChecks, readSmallText } from "./cli-commands.js";
import { ConfigError, publicSettings } from "./node.js";
import path from "node:path";
import { lstat, open, opendir, stat, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { gzipSync } from "node:zlib";
import { get } from "node:http";
import process from "node:process";
import { once } from "node:events";
import { createTar } from "nanotar";
// packages/tools/cli/src/bundle/part.ts
const PART_BYTES_MAX = 8388608;
async function collect({ name, read }) {
	const problems = [];
	const lacks = (message) => void problems.push({
		code: "INCOMPLETE",
		message: withoutLogins(message)
	});
	try {
		const bytes = Buffer.from(withoutLogins(await read(lacks)));
		if (bytes.length <= 8388608) return {
			name,
			bytes,
			problems
		};
		lacks(`only the first ${PART_BYTES_MAX} bytes are kept`);
		return {
			name,
			bytes: bytes.subarray(0, PART_BYTES_MAX),
			problems
		};
	} catch (error) {
		return {
			name,
			bytes: /* @__PURE__ */ new Uint8Array(),
			problems: [...problems, problemOf(error)]
		};
	}
}
function problemOf(error) {
	const explained = explain(error);
	if (explained === void 0 || explained.exitCode === EXIT.interrupted) throw error;
	return {
		code: explained.code,
		message: withoutLogins(explained.message)
	};
}
function jsonLines(items) {
	return items.map((item) => `${toJson(item)}\n`).join("");
}
function withoutLogins(text) {
	return text.replace(/(https?:\/\/)[^\s"/]{1,4096}@/gi, "$1(hidden)@").replace(/(https?:\/\/[^\s"?]{1,4096})\?[^\s"\\]+/gi, "$1?(hidden)");
}
// packages/tools/cli/src/bundle/admin-parts.ts
const ADDRESSES_MAX = 32;
const HOST_CHARS_MAX = 48;
const PAGES = [
	["version.txt", "/version"],
	["livez.txt", "/livez"],
	["readyz.txt", "/readyz?verbose&in-sync"],
	["metrics.txt", "/metrics"]
];
function adminParts(context, addresses) {
	if (addresses.length > ADDRESSES_MAX) throw usageError(`a bundle has at most ${ADDRESSES_MAX} admin ports`, "write several bundles");
	return addresses.map(originOf).flatMap((origin, index) => {
		const host = origin.hostname.replace(/[^\w.-]/g, "_").slice(0, HOST_CHARS_MAX);
		return PAGES.map(([file, page]) => ({
			name: `admin/${index + 1}-${host}-${portOf(origin)}/${file}`,
			read: () => readPage(context, origin, page)
		}));
	});
}
function originOf(address) {
	const url = URL.parse(address.includes("://") ? address : `http://${address}`);
	if (url !== null && /^https?:$/.test(url.protocol) && url.href === `${url.origin}/`) return url;
	throw usageError("--admin needs the address of an admin port", "write HOST:PORT or https://HOST:PORT");
}
function portOf({ port, protocol }) {
	if (port !== "") return Number(port);
	return protocol === "https:" ? 443 : 80;
}
async function readPage(context, origin, page) {
	const { timeoutMs, signal: interrupted } = context.call;
	const dialer = origin.protocol === "https:" ? await dialerOf(context) : void 0;
	const host = origin.hostname.replace(/^\[|\]$/g, "");
	const createConnection = () => {
		const socket = connect({
			host,
			port: portOf(origin)
		});
		return dialer?.secure(socket, host) ?? socket;
	};
	const late = AbortSignal.timeout(boundedDelayMs(timeoutMs));
	const failed = (why) => new CliError("FAILED", `${origin.origin} ${why}`, { exitCode: EXIT.someFailed });
	let answer;
	try {
		const signal = AbortSignal.any([interrupted, late]);
		const request = get({
			createConnection,
			path: page,
			headers: { host: origin.host },
			signal
		});
		request.on("error", () => void 0);
		const [response] = await once(request, "response");
		answer = {
			status: response?.statusCode,
			text: await startOf(response ?? [])
		};
	} catch (error) {
		if (!(error instanceof Error)) throw error;
		if (interrupted.aborted) throw new CliError("ABORTED", "interrupted", { exitCode: EXIT.interrupted });
		throw failed(late.aborted ? `did not answer within ${context.options.timeout}` : `cannot be read: ${tlsErrorText(error)}`);
	}
	if (answer.status === 200 || answer.status === 503) return answer.text;
	const advice = answer.status === 403 ? ": use a certificate of a user in admin.principals" : "";
	throw failed(`answered ${answer.status}${advice}`);
}
async function dialerOf(context) {
	const { tls } = (await context.target()).security;
	return TlsDialer.of(typeof tls === "object" ? tls : {});
}
async function startOf(body) {
	const chunks = [];
	let sizeBytes = 0;
	for await (const chunk of body) {
		chunks.push(chunk);
		sizeBytes += chunk.length;
		if (sizeBytes > 8388608) break;
	}
	return Buffer.concat(chunks).toString();
}
// packages/tools/cli/src/bundle/cluster-parts.ts
const GROUPS_MAX = 200;
const TARGETS_PER_CALL = 100;
const CONFIG_CALLS_MAX = 100;
function clusterParts(context) {
	const part = (name, items) => ({
		name: `cluster/${name}.jsonl`,
		read: async (lacks) => jsonLines(await items(await context.admin(), lacks))
	});
	const { call } = context;
	return [
		part("brokers", async (admin) => [await admin.describeCluster(call)]),
		part("quorum", async (admin) => [await admin.describeQuorum(call)]),
		part("topics", (admin) => admin.describeTopics([], call)),
		part("reassignments", (admin) => admin.listPartitionReassignments([], call)),
		part("health", () => healthChecks(context)),
		part("configs", (admin, lacks) => configs(admin, call, lacks)),
		part("groups", (admin, lacks) => groups(admin, call, lacks))
	];
}
async function configs(admin, call, lacks) {
	const [{ brokers }, topics] = await Promise.all([admin.describeCluster(call), admin.listTopics(call)]);
	const calls = [[{
		type: "cluster",
		name: ""
	}], brokers.map(({ brokerId }) => ({
		type: "broker",
		name: String(brokerId)
	}))];
	for (let start = 0; start < topics.length; start += TARGETS_PER_CALL) calls.push(topics.slice(start, start + TARGETS_PER_CALL).map((name) => ({
		type: "topic",
		name
	})));
	return (await inTurn(calls, {
		countMax: CONFIG_CALLS_MAX,
		noun: "requests",
		call,
		lacks
	}, (targets, limits) => admin.describeConfigs(targets, limits).then((all) => all.map(({ type, name, entries }) => ({
		type,
		name,
		entries: entries.filter(({ source }) => source !== "default").map(({ name, value, source }) => ({
			name,
			value,
			source
		}))
	}))))).flat();
}
async function groups(admin, call, lacks) {
	return await inTurn(await admin.listGroups(call), {
		countMax: GROUPS_MAX,
		noun: "groups",
		call,
		lacks
	}, async ({ groupId }, limits) => {
		const group = await admin.describeGroup(groupId, limits);
		return {
			...group,
			partitions: group.partitions.map((each) => ({
				...each,
				metadata: void 0
			}))
		};
	});
}
async function inTurn(items, limits, ask) {
	const { countMax, noun, call, lacks } = limits;
	const deadlineMs = performance.now() + call.timeoutMs;
	const results = [];
	for (const [index, item] of items.entries()) {
		const timeoutMs = Math.ceil(deadlineMs - performance.now());
		if (index === countMax || timeoutMs <= 0) {
			const why = index === countMax ? `the limit is ${countMax}` : "allow more time with --timeout";
			lacks(`${items.length - index} of ${items.length} ${noun} are left out: ${why}`);
			break;
		}
		try {
			results.push(await ask(item, {
				...call,
				timeoutMs
			}));
		} catch (error) {
			lacks(problemOf(error).message);
		}
	}
	return results;
}
// packages/tools/cli/src/bundle/node-parts.ts
const FILES_MAX = 4e4;
const LOG_TAIL_BYTES = 2097152;
const EVENT = /^\{"level":"\w+","time":".*\}\r?$/;
function nodeParts(file, env) {
	let reading;
	const given = () => {
		reading ??= readGiven(file, env);
		return reading;
	};
	const shown = ({ name = "(unknown)", text = "(hidden)", where }) => ({
		name,
		value: text,
		where
	});
	return [{
		name: "node/settings.jsonl",
		read: async () => jsonLines((await given()).map(shown))
	}, {
		name: "node/files.jsonl",
		read: async (lacks) => jsonLines(await listFiles(directoriesOf(await given()), lacks))
	}];
}
function logPart(file) {
	return {
		name: "node/log.jsonl",
		async read(lacks) {
			const lines = await lastLines(file);
			const events = lines.filter((line) => EVENT.test(line));
			if (events.length < lines.length) lacks(`${lines.length - events.length} lines of ${file} are left out, because they are no events in JSON`);
			return events.map((line) => `${line}\n`).join("");
		}
	};
}
async function readGiven(file, env) {
	const source = file === void 0 ? {} : { file: {
		path: file,
		text: await readSmallText(file)
	} };
	try {
		return publicSettings({
			...source,
			env,
			sets: []
		});
	} catch (error) {
		throw error instanceof ConfigError ? usageError(error.message) : error;
	}
}
function directoriesOf(given) {
	const textOf = (setting) => given.findLast(({ name }) => name === setting)?.text ?? "";
	const directories = [textOf("metadata.log.dir"), ...textOf("log.dirs").split(",")].map((each) => each.trim()).filter((each) => each !== "").map((each) => path.resolve(each));
	if (directories.length === 0) throw usageError("the settings name neither metadata.log.dir nor log.dirs");
	return directories;
}
async function listFiles(roots, lacks) {
	const files = [];
	const directories = new Set(roots);
	for (const directory of directories) try {
		for await (const entry of await opendir(directory)) {
			if (files.length === FILES_MAX) {
				lacks(`only ${FILES_MAX} files are listed`);
				return files;
			}
			const file = path.join(directory, entry.name);
			if (entry.isDirectory()) directories.add(file);
			files.push(await describeFile(file));
		}
	} catch (error) {
		lacks(problemOf(error).message);
	}
	return files;
}
async function describeFile(file) {
	try {
		const { size, mtime, mode } = await lstat(file);
		return {
			file,
			sizeBytes: size,
			modified: mtime,
			mode: mode.toString(8)
		};
	} catch (error) {
		return {
			file,
			problem: problemOf(error).message
		};
	}
}
async function lastLines(file) {
	const found = await stat(file);
	if (!found.isFile()) throw usageError(`${file} is not a regular file`);
	const position = Math.max(found.size - LOG_TAIL_BYTES, 0);
	const handle = await open(file);
	try {
		const { buffer, bytesRead } = await handle.read({
			buffer: Buffer.alloc(found.size - position),
			position
		});
		return buffer.toString("utf8", 0, bytesRead).split("\n").slice(position > 0 ? 1 : 0, -1);
	} finally {
		await handle.close();
	}
}
// packages/tools/cli/src/commands/bundle.ts
const FOLDER = "moldau-bundle";
const END_OF_ARCHIVE = /* @__PURE__ */ new Uint8Array(1024);
async function writeBundle(context, options) {
	const time = (/* @__PURE__ */ new Date()).toISOString();
	const file = path.resolve(context.io.directory, options.file ?? `${FOLDER}-${time.replace(/[-:]|\.\d+/g, "")}.tar.gz`);
	const parts = [
		versionPart(time),
		...adminParts(context, options.admin ?? []),
		...clusterParts(context),
		...options.node === void 0 ? [] : nodeParts(options.node === true ? void 0 : options.node, context.io.env),
		...options.log === void 0 ? [] : [logPart(options.log)]
	];
	const collected = await Promise.all(parts.map(collect));
	const errors = collected.flatMap(({ name, problems }) => problems.map((problem) => ({
		name,
		...problem
	})));
	const files = [...collected.filter(({ bytes, problems }) => bytes.length > 0 || problems.length === 0), {
		name: "problems.jsonl",
		bytes: Buffer.from(jsonLines(errors))
	}];
	if (context.options.dryRun === true) context.note("nothing was written: --dry-run");
	else {
		await writeFile(file, archiveOf(files), {
			flag: "wx",
			mode: 384
		});
		context.note(`wrote ${file}; it names topics, groups, users and hosts, so read it before you send it`);
	}
	return await context.show({
		kind: "BundlePartList",
		items: files.map(({ name, bytes }) => ({
			file,
			name,
			sizeBytes: bytes.length
		})),
		errors,
		columns: [{
			header: "PART",
			value: (each) => each.name
		}, {
			header: "BYTES",
			value: (each) => each.sizeBytes,
			right: true
		}]
	});
}
function versionPart(time) {
	const { platform, arch, versions } = process;
	const version = {
		time,
		moldau: packageVersion(),
		node: versions.node,
		platform,
		arch
	};
	return {
		name: "version.jsonl",
		read: () => Promise.resolve(jsonLines([version]))
	};
}
function archiveOf(files) {
	const tar = createTar(files.map(({ name, bytes }) => ({
		name: `${FOLDER}/${name}`,
		data: bytes
	})));
	return gzipSync(Buffer.concat([tar, END_OF_ARCHIVE]));
}
export { writeBundle };
