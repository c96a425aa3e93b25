import { BYTE_ORDER_MARKS, assert, byteOrderMark, bytesEqual, parseDurationMs, parseIsoTime, printable, printableLines, utf8Decode, utf8Encode } from "./base.js";
import { readFileSync } from "node:fs";
import { InvalidArgumentError } from "commander";
import { createColors } from "picocolors";
import { createInterface } from "node:readline";
import path from "node:path";
// packages/tools/cli/src/cli-error.ts
const EXIT = {
	done: 0,
	someFailed: 1,
	usage: 2,
	no: 3,
	unreachable: 5,
	interrupted: 130,
	terminated: 143
};
var CliError = class extends Error {
	name = "CliError";
	code;
	exitCode;
	hint;
	constructor(code, message, options = {}) {
		super(message);
		this.code = code;
		this.exitCode = options.exitCode ?? EXIT.usage;
		this.hint = options.hint ?? "";
	}
};
function usageError(message, hint = "") {
	return new CliError("USAGE", message, { hint });
}
const ACL_HINT = "an administrator sees the deciding rule with npx moldau acl check, and adds one with npx moldau acl create";
const HINTS = {
	UNREACHABLE: "start a cluster with npx moldau dev up, or give its brokers with -b: HOST:PORT for GRPC listeners, kafka://HOST:PORT for Kafka listeners",
	AUTHENTICATION_FAILED: "check the certificates and the login of --profile or --command-config",
	TIMED_OUT: "check the cluster with npx moldau cluster health, or allow more time: --timeout 60s",
	UNKNOWN_TOPIC_OR_PARTITION: "list the topics with npx moldau topic list",
	TOPIC_ALREADY_EXISTS: "see the existing topic with npx moldau topic describe NAME, or choose another name",
	INVALID_CONFIG: "see the settings of a topic with npx moldau topic config get NAME",
	LEADER_NOT_AVAILABLE: "see which brokers are down with npx moldau cluster health",
	OFFSET_OUT_OF_RANGE: "see the offsets of a topic with npx moldau topic describe NAME",
	MESSAGE_TOO_LARGE: "raise the topic's max.message.bytes, or send smaller records",
	UNSUPPORTED_VERSION: "the brokers run another version of Moldau, or the addresses of -b are not brokers",
	ELECTION_NOT_NEEDED: "see the leaders of a topic with npx moldau topic describe NAME",
	PREFERRED_LEADER_NOT_AVAILABLE: "see the ISR with npx moldau topic describe NAME, and try again when the preferred leader is in it",
	ELIGIBLE_LEADERS_NOT_AVAILABLE: "start a broker of its ISR or ELR, or see --unclean in npx moldau leader elect --help",
	TOPIC_AUTHORIZATION_FAILED: ACL_HINT,
	GROUP_AUTHORIZATION_FAILED: ACL_HINT,
	CLUSTER_AUTHORIZATION_FAILED: ACL_HINT,
	TRANSACTIONAL_ID_AUTHORIZATION_FAILED: ACL_HINT,
	GROUP_ID_NOT_FOUND: "list the groups with npx moldau group list",
	NON_EMPTY_GROUP: "stop its consumers; npx moldau group describe NAME --members shows them",
	TRANSACTIONAL_ID_NOT_FOUND: "list the transactional ids with npx moldau txn list",
	INVALID_TXN_STATE: "see its state with npx moldau txn describe ID",
	FENCED_INSTANCE_ID: "give each consumer its own instance id",
	INCONSISTENT_GROUP_PROTOCOL: "see the assignment protocol of its members with npx moldau group describe NAME",
	TOO_FEW_BROKERS: "see npx moldau broker list; add a broker, or use reassign apply with more --brokers or a lower -r",
	OUTCOME_UNKNOWN: "check whether the topic has the records before you send them again"
};
const UNREACHABLE = /* @__PURE__ */ new Set(["UNREACHABLE", "TIMED_OUT"]);
function explain(error) {
	if (error instanceof CliError) {
		const { code, message, hint, exitCode } = error;
		return {
			code,
			message,
			hint,
			exitCode
		};
	}
	if (!(error instanceof Error)) return void 0;
	if (error.name === "MoldauError" || error.name === "PartialFailureError" || error.name === "PlanError") {
		const code = "code" in error ? String(error.code) : "UNKNOWN_SERVER_ERROR";
		const hint = HINTS[code] ?? ("hint" in error ? String(error.hint) : "");
		return {
			code,
			message: error.message,
			hint,
			exitCode: exitCodeOf(code)
		};
	}
	if (error.name === "DevError") {
		const hint = "hint" in error ? String(error.hint) : "";
		const [code, exitCode] = "isUsage" in error && error.isUsage === true ? ["USAGE", EXIT.usage] : ["FAILED", EXIT.someFailed];
		return {
			code,
			message: error.message,
			hint,
			exitCode
		};
	}
	if (error.name === "DiskError" || error.name === "ListenError" || "syscall" in error) return {
		code: "FAILED",
		message: error.message,
		hint: "",
		exitCode: EXIT.someFailed
	};
}
function exitCodeOf(code) {
	if (code === "INVALID_ARGUMENT" || code === "USAGE") return EXIT.usage;
	if (code === "ABORTED") return EXIT.interrupted;
	return UNREACHABLE.has(code) ? EXIT.unreachable : EXIT.someFailed;
}
// packages/tools/cli/src/input/duration.ts
function durationMs(text) {
	const ms = parseDurationMs(text);
	if (ms === void 0) throw usageError(`${JSON.stringify(text)} is not a duration`, "write 500ms, 30s, 15m, 2h or 7d");
	return ms;
}
// packages/tools/cli/src/input/prompt.ts
async function prompt(io, question, { isHidden = false } = {}) {
	const { stdin: input, stderr } = io;
	const lines = createInterface(isHidden ? {
		input,
		terminal: true
	} : {
		input,
		output: stderr
	});
	const answer = await new Promise((resolve) => {
		io.interrupted().addEventListener("abort", () => resolve(""), { once: true });
		lines.once("close", () => resolve(""));
		lines.question(printable(question), resolve);
		if (isHidden) stderr.write(printable(question));
	});
	lines.close();
	if (isHidden) stderr.write("\n");
	return answer;
}
// packages/tools/cli/src/io.ts
function write(stream, chunk) {
	if (stream.write(chunk) || stream.destroyed) return Promise.resolve();
	return new Promise((resolve) => {
		const done = () => {
			stream.off("drain", done);
			stream.off("close", done);
			resolve();
		};
		stream.on("drain", done);
		stream.on("close", done);
	});
}
// packages/tools/cli/src/output/json.ts
function toJson(value, indent) {
	const json = JSON.stringify(value, (_, each) => typeof each === "bigint" ? bigintJson(each) : each, indent);
	return printableLines(json);
}
function envelope(kind, items, errors = []) {
	const parts = new EnvelopeParts(kind);
	return parts.items(items) + parts.end(errors);
}
var EnvelopeParts = class {
	#kind;
	#begun = false;
	#hasItems = false;
	constructor(kind) {
		this.#kind = kind;
	}
	items(items) {
		let text = this.#begun ? "" : `{\n  "apiVersion": "v1",\n  "kind": ${toJson(this.#kind)},\n  "items": [`;
		this.#begun = true;
		for (const item of items) {
			text += `${this.#hasItems ? "," : ""}\n    ${indented(item, "    ")}`;
			this.#hasItems = true;
		}
		return text;
	}
	end(errors) {
		return `${this.#hasItems ? "\n  " : ""}],\n  "errors": ${indented(errors, "  ")}\n}\n`;
	}
};
function indented(value, indent) {
	return toJson(value, 2).replaceAll("\n", `\n${indent}`);
}
function bigintJson(value) {
	const number = Number(value);
	return Number.isSafeInteger(number) ? number : String(value);
}
// packages/tools/cli/src/output/table.ts
const GAP = "  ";
var Table = class {
	#columns;
	#widths;
	#headers;
	constructor(columns, options) {
		this.#columns = columns;
		this.#headers = options.headers ? [columns.map((column) => column.header)] : [];
		this.#widths = columns.map(() => 0);
	}
	rows(items) {
		const rows = items.map((item) => this.#columns.map((column) => cell(column, item)));
		const all = [...this.#headers, ...rows];
		this.#headers = [];
		for (const row of all) row.forEach((text, index) => {
			this.#widths[index] = Math.max(this.#widths[index] ?? 0, text.length);
		});
		return all.map((row) => this.#line(row)).join("");
	}
	#line(row) {
		return `${row.map((text, index) => {
			const width = this.#widths[index] ?? 0;
			return this.#columns[index]?.right === true ? text.padStart(width) : text.padEnd(width);
		}).join(GAP).trimEnd()}\n`;
	}
};
function cell({ value, paint }, item) {
	const text = printable(String(value(item))) || "-";
	return paint?.(text, item) ?? text;
}
// packages/tools/cli/src/output/listing.ts
const ALIGNED_ROWS = 500;
var Listing = class {
	#stdout;
	#output;
	#table;
	#envelope;
	#rows = [];
	#tableBegun = false;
	constructor(stdout, listed, options) {
		this.#stdout = stdout;
		this.#output = options.output;
		this.#table = new Table(listed.columns, options);
		this.#envelope = new EnvelopeParts(listed.kind);
	}
	async add(items) {
		if (this.#output === "json") return await write(this.#stdout, this.#envelope.items(items));
		if (this.#output === "jsonl") return await write(this.#stdout, items.map((item) => `${toJson(item)}\n`).join(""));
		this.#rows = this.#rows.length === 0 ? [...items] : this.#rows.concat(items);
		if (this.#rows.length >= ALIGNED_ROWS) await this.#printRows();
	}
	async end(errors) {
		if (this.#output === "json") await write(this.#stdout, this.#envelope.items([]) + this.#envelope.end(errors));
		else if (this.#output === "table" && (this.#rows.length > 0 || !this.#tableBegun && errors.length === 0)) await this.#printRows();
	}
	async #printRows() {
		const text = this.#table.rows(this.#rows);
		this.#rows = [];
		this.#tableBegun = true;
		await write(this.#stdout, text);
	}
};
// packages/tools/cli/src/output/counted.ts
function counted(count, noun) {
	const plural = noun.endsWith("ch") ? `${noun}es` : `${noun}s`;
	return `${count.toLocaleString("en")} ${Number(count) === 1 ? noun : plural}`;
}
// packages/tools/cli/src/output/progress.ts
const BAR_DELAY_MS = 500;
const BAR_INTERVAL_MS = 100;
const LINE_INTERVAL_MS = 1e4;
const BAR_CELLS = 24;
const ERASE = "\r\x1B[K";
var Progress = class {
	#stderr;
	#noun;
	#nowMs;
	#startedAtMs;
	#nextAtMs;
	#shownCount = 0;
	#isDrawn = false;
	constructor(stderr, noun, nowMs) {
		this.#stderr = stderr;
		this.#noun = noun;
		this.#nowMs = nowMs;
		this.#startedAtMs = nowMs();
		this.#nextAtMs = this.#startedAtMs + (stderr.isTTY === true ? BAR_DELAY_MS : LINE_INTERVAL_MS);
	}
	update({ count, share, text: given }) {
		const nowMs = this.#nowMs();
		if (nowMs < this.#nextAtMs || given === void 0 && count === this.#shownCount) return;
		this.#shownCount = count;
		const text = given ?? this.#text({
			count,
			share
		}, nowMs - this.#startedAtMs);
		if (this.#stderr.isTTY === true) {
			this.#nextAtMs = nowMs + BAR_INTERVAL_MS;
			this.#isDrawn = true;
			const line = share === void 0 ? text : `${bar(share)}  ${text}`;
			const width = (this.#stderr.columns || Number.POSITIVE_INFINITY) - 1;
			this.#stderr.write(`${ERASE}${line.length <= width ? line : text.slice(0, width)}`);
		} else {
			this.#nextAtMs = nowMs + LINE_INTERVAL_MS;
			this.#stderr.write(`${text}\n`);
		}
	}
	erase() {
		if (this.#isDrawn) this.#stderr.write(ERASE);
		this.#isDrawn = false;
	}
	#text({ count, share }, elapsedMs) {
		const perSecond = Math.round(count / (elapsedMs / 1e3));
		const parts = [counted(count, this.#noun), `${perSecond.toLocaleString("en")}/s`];
		if (share !== void 0 && share > 0) {
			const leftS = Math.ceil(elapsedMs * (1 - share) / share / 1e3);
			parts.unshift(`${Math.floor(share * 100)} %`);
			parts.push(`${leftS.toLocaleString("en")} s left`);
		}
		return parts.join(", ");
	}
};
function bar(share) {
	const full = Math.floor(Math.min(Math.max(share, 0), 1) * BAR_CELLS);
	return `[${"#".repeat(full)}${"-".repeat(BAR_CELLS - full)}]`;
}
// packages/tools/cli/src/context.ts
const SILENCE_MS_MAX = 1e3;
var Context = class {
	io;
	options;
	#target;
	#connecting;
	#contact;
	#client;
	#listing;
	#isAnswered = false;
	#progress;
	#saidWaiting = false;
	constructor(io, options) {
		this.io = io;
		this.options = options;
	}
	get call() {
		return {
			timeoutMs: durationMs(this.options.timeout),
			signal: this.io.interrupted()
		};
	}
	async client() {
		this.#connecting ??= this.#connect();
		const client = await this.#connecting;
		this.#contact ??= this.#firstContact(client).catch((error) => {
			this.#contact = void 0;
			throw error;
		});
		await this.#contact;
		return client;
	}
	target() {
		this.#target ??= import("./target.js").then(({ findTarget }) => findTarget(this.options, this.io, (text) => this.note(text)));
		return this.#target;
	}
	async logger() {
		const { pinoLogger } = await import("./host-index.js");
		return pinoLogger({ level: this.options.verbose > 1 ? "debug" : this.options.verbose === 1 ? "info" : "silent" });
	}
	async admin() {
		return (await this.client()).admin();
	}
	async close() {
		await this.#client?.close({ drain: false });
	}
	async show({ items, errors = [], ...listed }) {
		const listing = this.listing(listed);
		await listing.add(items);
		return await listing.end(errors);
	}
	async showNothing(kind) {
		if (this.options.output === "json") await this.show({
			kind,
			items: [],
			columns: []
		});
	}
	listing(listed) {
		const listing = new Listing(this.io.stdout, listed, this.options);
		this.#listing = listing;
		return {
			add: (items) => listing.add(items),
			end: async (errors = []) => {
				this.#listing = void 0;
				this.#isAnswered = true;
				this.#progress?.erase();
				await listing.end(errors);
				if (this.options.output !== "json") for (const error of errors) this.tellError(error);
				return errors.length > 0 ? EXIT.someFailed : EXIT.done;
			}
		};
	}
	async fail({ code, message, hint, exitCode }) {
		const errors = [{
			code,
			message,
			hint
		}];
		this.#progress?.erase();
		if (this.#listing !== void 0) await this.#listing.end(errors);
		else if (this.options.output === "json" && !this.#isAnswered) await write(this.io.stdout, envelope("Error", [], errors));
		this.#listing = void 0;
		if (exitCode !== EXIT.interrupted) this.tellError({
			code,
			message,
			hint
		});
	}
	progress(noun, { isDrawn }) {
		const { stderr } = this.io;
		if (this.options.quiet === true || stderr.isTTY === true && !isDrawn) return () => void 0;
		const progress = new Progress(stderr, noun, this.io.nowMs);
		this.#progress = progress;
		return (done) => progress.update(done);
	}
	note(text) {
		if (this.options.quiet === true) return;
		this.#progress?.erase();
		this.io.stderr.write(`${printable(text)}\n`);
	}
	tellError({ code, message, hint, name }) {
		this.#progress?.erase();
		if (this.options.output !== "table") {
			this.io.stderr.write(`${toJson({
				code,
				message,
				hint,
				name
			})}\n`);
			return;
		}
		const colors = createColors(this.#hasColor());
		const subject = name === void 0 || message.includes(name) ? "" : `${name}: `;
		this.io.stderr.write(`${colors.red("error")}: ${printableLines(subject + message).replaceAll("\n", "\n    ")}\n`);
		if (code !== "USAGE" && code !== "FAILED") this.io.stderr.write(`  why: ${code}\n`);
		if (hint !== void 0 && hint !== "") this.io.stderr.write(`  try: ${printable(hint)}\n`);
	}
	paint(good, text) {
		const colors = createColors(this.#hasColor() && this.io.stdout.isTTY === true);
		return good ? colors.green(text) : colors.red(text);
	}
	async confirm(what, typed) {
		if (this.options.yes === true) return;
		if (this.io.stdin.isTTY !== true) throw usageError(`${what}: this needs a confirmation, and there is no terminal to ask on`, "add -y");
		const question = typed === void 0 ? "Continue? [y/N]" : `Type ${typed.what} (${typed.text}) to go on:`;
		const profile = (await this.#target)?.profile;
		const where = profile === void 0 ? "" : `profile ${profile}: `;
		const answer = (await prompt(this.io, `${where}${what}. ${question} `)).trim();
		if (!(typed === void 0 ? /^y(es)?$/i.test(answer) : answer === typed.text)) throw usageError("nothing was changed");
	}
	async mayChange(what) {
		if (this.options.dryRun === true) {
			this.note("nothing was changed: --dry-run");
			return false;
		}
		await this.confirm(what);
		return true;
	}
	async #connect() {
		const { bootstrap, security } = await this.target();
		const logger = await this.logger();
		this.#client = await this.io.createClient({
			bootstrap,
			...security,
			clientId: "moldau-cli",
			logger
		});
		return this.#client;
	}
	async #firstContact(client) {
		const addresses = (await this.target()).bootstrap.join(", ");
		const timer = setTimeout(() => {
			if (!this.#saidWaiting) this.note(`no answer yet from ${addresses}; waiting for up to ${this.options.timeout}`);
			this.#saidWaiting = true;
		}, SILENCE_MS_MAX);
		try {
			await client.admin().describeCluster(this.call);
		} finally {
			clearTimeout(timer);
		}
	}
	#hasColor() {
		const { env, stderr } = this.io;
		return this.options.color && env["NO_COLOR"] === void 0 && env["TERM"] !== "dumb" && stderr.isTTY === true;
	}
};
function itemErrors(error) {
	if (!(error instanceof Error) || error.name !== "PartialFailureError" || !("outcomes" in error)) return void 0;
	const outcomes = error.outcomes;
	const errors = outcomes.flatMap(({ name, error: each }) => {
		const explained = each === void 0 ? void 0 : explain(each);
		return explained === void 0 ? [] : [{
			name,
			code: explained.code,
			message: explained.message,
			hint: explained.hint
		}];
	});
	return {
		done: outcomes.filter((each) => each.error === void 0).map(({ name }) => name),
		errors
	};
}
// packages/tools/cli/src/commands/version.ts
function packageVersion() {
	let folder = import.meta.dirname;
	for (;;) {
		const manifest = readManifest(folder);
		if (manifest?.version !== void 0) return manifest.version;
		assert(folder !== path.dirname(folder), "a package.json above the code has the version");
		folder = path.dirname(folder);
	}
}
function readManifest(folder) {
	try {
		return JSON.parse(readFileSync(path.join(folder, "package.json"), "utf8"));
	} catch (error) {
		if (error instanceof Error && "code" in error && error.code === "ENOENT") return void 0;
		throw error;
	}
}
async function version(context) {
	return await context.show({
		kind: "Version",
		items: [{
			moldau: packageVersion(),
			node: process.versions.node
		}],
		columns: [{
			header: "MOLDAU",
			value: (item) => item.moldau
		}, {
			header: "NODE",
			value: (item) => item.node
		}]
	});
}
// packages/tools/cli/src/input/mask-rule.ts
const MASK_HELP = "TOPICS:key, TOPICS:value, TOPICS:headers or TOPICS:headers=NAMES, each also with :$.JSON.PATH";
function parseMaskRule(text) {
	const [, topic, part, header, path] = /^(.+?):(?:(key|value)|headers(?:=(.+?))?)(?::(\$.*))?$/s.exec(text) ?? [];
	if (topic === void 0) throw usageError(`${JSON.stringify(text)} is not a masking rule`, `write ${MASK_HELP}`);
	return {
		topic,
		part: part === "key" || part === "value" ? part : "headers",
		header,
		path
	};
}
// packages/tools/cli/src/input/acl-rights.ts
const OPERATION_FLAGS = /* @__PURE__ */ new Map([
	["read", "consume a topic; be a member of a group"],
	["write", "produce to a topic; use a transactional id"],
	["create", "create a topic"],
	["delete", "delete a topic, its records, or a group"],
	["alter", "add partitions to a topic; on the cluster: change ACLs, users, replicas"],
	["describe", "see it; read, write, delete and alter include this"],
	["describe-configs", "see its settings"],
	["alter-configs", "see and change its settings"],
	["idempotent-write", "on the cluster: get a producer id; write on any topic includes this"],
	["cluster-action", "on the cluster: send requests of Kafka's brokers"],
	["create-tokens", "create delegation tokens for a user"],
	["describe-tokens", "see the delegation tokens of a user"],
	["all", "every operation"]
]);
const RESOURCE_HELP = "A resource is TOPIC, topic:NAME, group:NAME, txn:ID, user:NAME, token:ID or cluster. '*' is any name, 'orders-*' a prefix.";
const TYPES = /* @__PURE__ */ new Map([
	["topic", "topic"],
	["group", "group"],
	["txn", "transactional-id"],
	["user", "user"],
	["token", "delegation-token"]
]);
function parseResource(text) {
	if (text === "cluster") return {
		resourceType: "cluster",
		resourceName: "kafka-cluster",
		patternType: "literal"
	};
	const colon = text.indexOf(":");
	const resourceType = colon < 0 ? "topic" : TYPES.get(text.slice(0, colon));
	const given = text.slice(colon + 1);
	if (resourceType === void 0 || given === "") throw usageError(`${JSON.stringify(text)} is not a resource`, RESOURCE_HELP);
	if (given === "*") return {
		resourceType,
		resourceName: given,
		patternType: "literal"
	};
	const name = resourceType === "user" ? parsePrincipal(given) : given;
	if (name.endsWith("*")) return {
		resourceType,
		resourceName: name.slice(0, -1),
		patternType: "prefixed"
	};
	return {
		resourceType,
		resourceName: name,
		patternType: "literal"
	};
}
function parsePrincipal(user) {
	return user.startsWith("User:") ? user : `User:${user}`;
}
// packages/tools/cli/src/input/byte-rate.ts
const UNITS_BYTES = /* @__PURE__ */ new Map([
	["", 1],
	["B", 1],
	["kB", 1e3],
	["KB", 1e3],
	["MB", 1e6],
	["GB", 1e9],
	["KiB", 1024],
	["MiB", 2 ** 20],
	["GiB", 2 ** 30]
]);
function bytesPerSecond(text) {
	const [, amount, unit = ""] = /^(\d+(?:\.\d+)?)([A-Za-z]*)(?:\/s)?$/.exec(text) ?? [];
	const bytes = Math.round(Number(amount) * (UNITS_BYTES.get(unit) ?? NaN));
	if (Number.isSafeInteger(bytes) && bytes >= 1) return bytes;
	throw new InvalidArgumentError("It must be bytes per second, such as 50MiB, 1GB or 800000.");
}
// packages/tools/cli/src/input/encoding.ts
const ENCODINGS = [
	"utf-8",
	"utf-16le",
	"utf-16be",
	"latin1"
];
async function* inUtf8(input, wanted) {
	let head = /* @__PURE__ */ new Uint8Array(0);
	let convert;
	const begin = () => {
		const mark = byteOrderMark(head);
		const encoding = wanted ?? mark?.encoding ?? "utf-8";
		convert = converterFrom(encoding);
		return convert(head.subarray(mark?.encoding === encoding ? mark.bytes.length : 0), { stream: true });
	};
	for await (const chunk of input) {
		const bytes = typeof chunk === "string" ? Buffer.from(chunk) : chunk;
		if (convert !== void 0) {
			yield convert(bytes, { stream: true });
			continue;
		}
		head = Buffer.concat([head, bytes]);
		if (!BYTE_ORDER_MARKS.some((mark) => head.length < mark.bytes.length && bytesEqual(mark.bytes.subarray(0, head.length), head))) yield begin();
	}
	if (convert === void 0) yield begin();
	if (convert !== void 0) yield convert(/* @__PURE__ */ new Uint8Array(0), { stream: false });
}
function textOf(line, lineNumber) {
	try {
		return utf8Decode(line);
	} catch (error) {
		if (!(error instanceof TypeError)) throw error;
		throw usageError(`${lineNumber === void 0 ? "the text" : `line ${lineNumber}`} is not UTF-8`, "save it as UTF-8, or give its encoding to produce, such as --encoding latin1");
	}
}
function converterFrom(encoding) {
	switch (encoding) {
		case "utf-8": return (bytes) => bytes;
		case "latin1": return (bytes) => Buffer.from(Buffer.from(bytes).toString("latin1"));
		case "utf-16le":
		case "utf-16be": {
			const decoder = new TextDecoder(encoding, {
				fatal: true,
				ignoreBOM: true
			});
			return (bytes, options) => {
				try {
					return Buffer.from(decoder.decode(bytes, options));
				} catch (error) {
					if (!(error instanceof TypeError)) throw error;
					throw usageError(`the input is not ${encoding}`, "choose another encoding with --encoding");
				}
			};
		}
	}
}
// packages/tools/cli/src/input/time.ts
const TIME_HELP = "ISO 8601 such as 2026-05-12 or 2026-05-12T14:30+02:00, UTC if it has no zone; or Unix ms";
function parseTime(text, nowMs) {
	if (text.startsWith("-")) return Math.max(Math.floor(nowMs - durationMs(text.slice(1))), 0);
	const timestamp = /^\d+$/.test(text) ? Number(text) : parseIsoTime(text)?.unixMs;
	if (timestamp !== void 0 && Number.isSafeInteger(timestamp) && timestamp >= 0) return timestamp;
	throw usageError(`${JSON.stringify(text)} is not a time`, `write ${TIME_HELP}`);
}
// packages/tools/cli/src/input/start-offset.ts
const OFFSET_HELP = `start, end, an offset, +N (N after the start), -N (the last N), @-15m (15 minutes ago), or @TIME (${TIME_HELP})`;
function parseStartOffset(text, nowMs) {
	if (text === "start" || text === "earliest") return {
		kind: "start",
		plus: 0n
	};
	if (text === "end" || text === "latest") return {
		kind: "end",
		minus: 0n
	};
	if (/^\d+$/.test(text)) return {
		kind: "offset",
		offset: BigInt(text)
	};
	if (/^\+\d+$/.test(text)) return {
		kind: "start",
		plus: BigInt(text.slice(1))
	};
	if (/^-\d+$/.test(text)) return {
		kind: "end",
		minus: BigInt(text.slice(1))
	};
	if (text.startsWith("@")) return {
		kind: "time",
		timestamp: parseTime(text.slice(1), nowMs)
	};
	throw usageError(`${JSON.stringify(text)} is not a position`, OFFSET_HELP);
}
// packages/tools/cli/src/input/escapes.ts
const ESCAPES = {
	n: "\n",
	t: "	",
	r: "\r",
	"0": "\0",
	"\\": "\\"
};
function unescaped(text) {
	return text.replace(/\\(.)/gsu, (token, letter) => ESCAPES[letter] ?? token);
}
// packages/tools/cli/src/output/record-json.ts
function jsonRecord(message) {
	const { topic, partition, offset, timestamp, key, value, headers } = message;
	return {
		topic,
		partition,
		offset,
		timestamp,
		key: jsonBytes(key),
		value: jsonBytes(value),
		headers: jsonHeaders(headers)
	};
}
function jsonHeaders(headers) {
	return headers.map(({ name, value }) => ({
		name,
		value: jsonBytes(value)
	}));
}
function recordOfJson(line) {
	let parsed;
	try {
		parsed = JSON.parse(line);
	} catch (error) {
		throw usageError(`the line is not JSON: ${String(error)}`, "with --input jsonl each line must be one JSON object, as printed by consume -o jsonl");
	}
	if (typeof parsed !== "object" || parsed === null || !("value" in parsed)) throw usageError("the line has no \"value\"", "to delete a key, write null as the value");
	const { value } = parsed;
	const headers = "headers" in parsed ? parsed.headers : [];
	const timestamp = "timestamp" in parsed ? parsed.timestamp : void 0;
	if (!Array.isArray(headers)) throw usageError("\"headers\" must be a list of {\"name\", \"value\"}");
	if (timestamp !== void 0 && typeof timestamp !== "number") throw usageError("\"timestamp\" must be a number of ms");
	return {
		key: bytesOf$1("key" in parsed ? parsed.key : null, "key"),
		value: bytesOf$1(value, "value"),
		headers: headers.map(headerOf),
		timestamp
	};
}
function jsonBytes(bytes) {
	if (bytes === null) return null;
	try {
		return utf8Decode(bytes);
	} catch {
		return { base64: Buffer.from(bytes).toString("base64") };
	}
}
function textOfBytes(bytes) {
	const json = jsonBytes(bytes);
	return json === null ? "" : typeof json === "string" ? json : json.base64;
}
function headerOf(header) {
	if (typeof header !== "object" || header === null || !("name" in header) || typeof header.name !== "string") throw usageError("each header must have a \"name\" and a \"value\"");
	return {
		name: header.name,
		value: bytesOf$1("value" in header ? header.value : null, `header ${header.name}`)
	};
}
function bytesOf$1(json, what) {
	if (json === null) return null;
	if (typeof json === "string") return utf8Encode(json);
	if (typeof json === "object" && "base64" in json && typeof json.base64 === "string") return bytesOfBase64(json.base64, what);
	throw usageError(`"${what}" must be text, {"base64": "..."} or null`);
}
function bytesOfBase64(text, what) {
	const bytes = Buffer.from(text, "base64url");
	const plain = text.replace(/=+$/, "").replaceAll("+", "-").replaceAll("/", "_");
	if (bytes.toString("base64url") !== plain) throw usageError(`"${what}" is not base64`);
	return new Uint8Array(bytes);
}
// packages/tools/cli/src/output/time-text.ts
function timeText(timestampMs) {
	const time = new Date(timestampMs);
	return Number.isNaN(time.getTime()) ? String(timestampMs) : time.toISOString();
}
// packages/tools/cli/src/output/record-format.ts
const VERBS = {
	t: ({ topic }) => topic,
	p: ({ partition }) => String(partition),
	o: ({ offset }) => String(offset),
	k: ({ key }) => key ?? "",
	v: ({ value }) => value ?? "",
	h: ({ headers }) => headers.map(({ name, value }) => `${name}=${textOfBytes(value)}`).join(","),
	d: ({ timestamp }) => timeText(timestamp)
};
const FORMAT_HELP = "%t topic, %p partition, %o offset, %k key, %v value, %h headers, %d time, %% a percent sign; \\n and \\t. No line end is added";
function recordFormat(format, { isTerminal = false } = {}) {
	const parts = [];
	for (const [token, escaped, verb] of format.matchAll(/\\(.)|%(.?)|[^\\%]+|\\$/gsu)) if (escaped !== void 0) parts.push(unescaped(token));
	else if (verb === "%") parts.push("%");
	else if (verb === void 0) parts.push(token);
	else {
		const show = VERBS[verb];
		if (show === void 0) throw usageError(`${token} is not part of the format`, FORMAT_HELP);
		parts.push(isTerminal ? (message) => printableLines(Buffer.from(show(message)).toString()) : show);
	}
	return (message) => Buffer.concat(parts.map((part) => bytesOf(typeof part === "string" ? part : part(message))));
}
function bytesOf(part) {
	return typeof part === "string" ? Buffer.from(part) : part;
}
// packages/tools/cli/src/output/amounts.ts
const BYTE_UNITS = [
	"B",
	"KiB",
	"MiB",
	"GiB",
	"TiB",
	"PiB"
];
function bytesText(bytes) {
	if (bytes === null) return "?";
	const power = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), BYTE_UNITS.length - 1);
	return `${(bytes / 1024 ** power).toFixed(power === 0 ? 0 : 1)} ${BYTE_UNITS[power] ?? ""}`;
}
function durationText(ms) {
	const seconds = Math.ceil(ms / 1e3);
	if (seconds < 120) return `${seconds} s`;
	const minutes = Math.ceil(seconds / 60);
	return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60).toLocaleString("en")} h ${minutes % 60} min`;
}
// packages/tools/cli/src/output/copy-progress.ts
const WINDOW_MS = 3e4;
var CopyProgress = class {
	#samples = [];
	#bytesMax = 0;
	update({ partitions, bytesLeft }, atMs) {
		const moving = `${counted(partitions, "partition")} moving`;
		if (bytesLeft === null) return {
			count: partitions,
			share: void 0,
			text: `${moving}, sizes unknown`
		};
		const latest = {
			atMs,
			bytesLeft
		};
		this.#samples = [...this.#samples.filter((each, at, all) => atMs - each.atMs <= WINDOW_MS || at === all.length - 1), latest];
		this.#bytesMax = Math.max(this.#bytesMax, bytesLeft);
		const [first = latest] = this.#samples;
		const perMs = atMs > first.atMs ? (first.bytesLeft - bytesLeft) / (atMs - first.atMs) : 0;
		const time = perMs > 0 ? `${bytesText(perMs * 1e3)}/s, ${durationText(bytesLeft / perMs)} left` : "time left unknown";
		return {
			count: partitions,
			share: this.#bytesMax === 0 ? void 0 : 1 - bytesLeft / this.#bytesMax,
			text: `${moving}, ${bytesText(bytesLeft)} to copy, ${time}`
		};
	}
};
// packages/tools/cli/src/input/settings.ts
function settings(texts) {
	return texts.map((text) => {
		const at = text.indexOf("=");
		if (at <= 0) throw usageError(`${JSON.stringify(text)} is not a setting`, "write NAME=VALUE");
		return [text.slice(0, at), text.slice(at + 1)];
	});
}
// packages/tools/cli/src/input/lines.ts
const NEWLINE = 10;
const CARRIAGE_RETURN = 13;
const LINE_BYTES_MAX = 33554432;
async function* lines(input, lineBytesMax = LINE_BYTES_MAX) {
	let parts = [];
	let partsBytes = 0;
	let number = 1;
	for await (const chunk of input) {
		const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length);
		let start = 0;
		for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, start)) {
			parts.push(bytes.subarray(start, end));
			yield withoutReturn(Buffer.concat(parts));
			parts = [];
			partsBytes = 0;
			start = end + 1;
			number++;
		}
		parts.push(bytes.subarray(start));
		partsBytes += bytes.length - start;
		if (partsBytes > lineBytesMax) throw usageError(`line ${number} is longer than ${lineBytesMax} bytes`);
	}
	const last = Buffer.concat(parts);
	if (last.length > 0) yield withoutReturn(last);
}
function withoutReturn(line) {
	return line.at(-1) === CARRIAGE_RETURN ? line.subarray(0, -1) : line;
}
// packages/tools/cli/src/output/indented-json.ts
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s"{}[\],:]+/gs;
const LEVELS_MAX = 40;
function indentedJson(text) {
	let level = 0;
	const lineAt = (depth) => `\n${"  ".repeat(Math.max(Math.min(depth, LEVELS_MAX), 0))}`;
	return Array.from(text.matchAll(TOKENS), ([token]) => {
		if (token === "{" || token === "[") return token + lineAt(++level);
		if (token === "}" || token === "]") return lineAt(--level) + token;
		if (token === ",") return token + lineAt(level);
		return token === ":" ? ": " : token;
	}).join("");
}
export { CliError, Context, CopyProgress, ENCODINGS, EXIT, FORMAT_HELP, LINE_BYTES_MAX, MASK_HELP, OFFSET_HELP, OPERATION_FLAGS, RESOURCE_HELP, Table, bytesPerSecond, bytesText, counted, durationMs, durationText, envelope, explain, inUtf8, indentedJson, itemErrors, jsonBytes, jsonHeaders, jsonRecord, lines, packageVersion, parseMaskRule, parsePrincipal, parseResource, parseStartOffset, parseTime, prompt, recordFormat, recordOfJson, settings, textOf, timeText, toJson, unescaped, usageError, version, write };
