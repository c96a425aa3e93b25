import { planSeek } from "./admin-plans.js";
import { CliError, EXIT, counted, inUtf8, itemErrors, lines, parseStartOffset, textOf, usageError } from "./cli.js";
import { activeError, checkPartitions, keyOf } from "./cli-commands.js";
import { readFile } from "node:fs/promises";
// packages/tools/cli/src/input/rows.ts
const QUOTED = /"((?:[^"]|"")*)"/g;
const SEPARATORS = [
	/;/,
	/,/,
	/\t/,
	/\s+/
];
async function* rows(input) {
	let lineNumber = 0;
	for await (const line of lines(input)) {
		lineNumber++;
		const text = textOf(line, lineNumber).trim();
		const cells = text.startsWith("#") ? [] : cellsOf(text);
		if (cells.length > 0) yield {
			lineNumber,
			text,
			cells
		};
	}
}
function cellsOf(text) {
	const quoted = [];
	const bare = text.replace(QUOTED, (_, cell) => `\0${quoted.push(cell.replaceAll("\"\"", "\"")) - 1}\0`);
	const separator = SEPARATORS.find((each) => each.test(bare)) ?? /$/;
	const cells = bare.split(separator).map((cell) => cell.trim().replace(/\0(\d+)\0/g, (_, index) => quoted[Number(index)] ?? ""));
	return cells.slice(0, cells.findLastIndex((cell) => cell !== "") + 1);
}
// packages/tools/cli/src/commands/group-seek.ts
const MOVE = [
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
		value: (move) => move.from ?? "-",
		right: true
	},
	{
		header: "TO",
		value: (move) => move.to,
		right: true
	}
];
async function seekGroup(context, name, options) {
	if ([
		options.to,
		options.shiftBy,
		options.toGroup,
		options.toFile
	].filter((way) => way !== void 0).length !== 1) throw usageError("give exactly one target", "--to PLACE, --shift-by N, --to-group GROUP or --to-file FILE");
	const admin = await context.admin();
	const group = await groupOrNothing(context, admin, name);
	const moves = await movesOf(context, admin, {
		name,
		group
	}, options);
	const changes = moves.filter(({ from, to }) => from !== to);
	const code = await context.show({
		kind: "GroupSeekList",
		items: moves,
		columns: MOVE
	});
	if (group !== void 0 && group.state !== "Empty") throw refusal(group);
	if (changes.length === 0) {
		context.note("there is nothing to change");
		return code;
	}
	if (context.options.dryRun === true) {
		context.note("nothing was changed: --dry-run");
		return code;
	}
	await context.confirm(`this moves group ${name} in ${counted(changes.length, "partition")}`);
	try {
		const offsets = changes.map(({ topic, partition, to }) => ({
			topic,
			partition,
			offset: to
		}));
		await admin.alterGroupOffsets(name, offsets, context.call);
		return code;
	} catch (error) {
		const partial = itemErrors(error);
		if (partial === void 0) throw error;
		for (const each of partial.errors) context.tellError(each);
		return EXIT.someFailed;
	}
}
function refusal(group) {
	const { code, message, hint = "" } = activeError(group);
	return new CliError(code, message, {
		exitCode: EXIT.someFailed,
		hint
	});
}
async function groupOrNothing(context, admin, name) {
	try {
		return await admin.describeGroup(name, context.call);
	} catch (error) {
		if (error instanceof Error && "code" in error && error.code === "GROUP_ID_NOT_FOUND") return void 0;
		throw error;
	}
}
async function movesOf(context, admin, { name, group }, options) {
	const wanted = await wantedOf(context, admin, {
		name,
		group
	}, options);
	if (wanted.length === 0) throw new CliError("NOTHING_COMMITTED", "there is no committed offset to move", {
		exitCode: EXIT.someFailed,
		hint: "name topics: --topics TOPIC; npx moldau group list shows the groups"
	});
	const seeks = await planSeek(admin, group, wanted, context.call);
	for (const seek of seeks.filter(({ from, target, to }) => to !== target && to !== from)) context.note(`${keyOf(seek)} has offsets ${seek.earliest} to ${seek.latest}: ${seek.target} becomes ${seek.to}`);
	return seeks.map(({ topic, partition, from, to }) => ({
		topic,
		partition,
		from,
		to
	}));
}
async function wantedOf(context, admin, { name, group }, { to, shiftBy, toGroup, toFile, topics }) {
	const named = topics === void 0 ? void 0 : await namedPartitions(context, admin, topics);
	const isWanted = (each) => named === void 0 || named.some((other) => keyOf(other) === keyOf(each));
	if (toFile !== void 0) return (await movesInFile(toFile, name)).filter(isWanted);
	if (toGroup !== void 0) {
		const { partitions } = await admin.describeGroup(toGroup, context.call);
		return partitions.filter(isWanted).flatMap(({ topic, partition, committedOffset }) => {
			return committedOffset === void 0 ? [] : [{
				topic,
				partition,
				to: {
					kind: "offset",
					offset: committedOffset
				}
			}];
		});
	}
	const place = shiftBy === void 0 ? parseStartOffset(to ?? "", Date.now()) : {
		kind: "shift",
		by: shiftBy
	};
	return (named ?? (group?.partitions ?? []).filter(({ committedOffset }) => committedOffset !== void 0)).map(({ topic, partition }) => ({
		topic,
		partition,
		to: place
	}));
}
async function namedPartitions(context, admin, texts) {
	const asked = texts.map((text) => {
		const [, topic = "", numbers] = /^([^:]+)(?::(\d+(?:,\d+)*))?$/.exec(text) ?? [];
		if (topic === "") throw usageError(`${JSON.stringify(text)} is not a list of partitions`, "write TOPIC or TOPIC:0,1");
		return {
			topic,
			partitions: numbers?.split(",").map(Number)
		};
	});
	const described = await admin.describeTopics([...new Set(asked.map(({ topic }) => topic))], context.call);
	const found = new Map(described.map((topic) => [topic.name, topic]));
	const names = asked.flatMap(({ topic, partitions }) => {
		const description = found.get(topic);
		if (description === void 0) return [];
		checkPartitions(description, partitions ?? []);
		return (partitions ?? description.partitions.map(({ partition }) => partition)).map((partition) => ({
			topic,
			partition
		}));
	});
	return [...new Map(names.map((each) => [keyOf(each), each])).values()];
}
const HEADER = /^(group )?topic partition (new-)?offset$/i;
async function movesInFile(path, group) {
	const moves = /* @__PURE__ */ new Map();
	const others = /* @__PURE__ */ new Set();
	let isFirst = true;
	for await (const { lineNumber, text, cells } of rows(inUtf8([await readFile(path)]))) {
		const isHeader = isFirst && HEADER.test(cells.join(" "));
		isFirst = false;
		if (isHeader) continue;
		const [topic = "", partition = "", offset = ""] = cells.slice(-3);
		const refuse = (what) => usageError(`line ${lineNumber} of ${path} ${what}`, "write TOPIC PARTITION OFFSET");
		if (cells.length < 3 || cells.length > 4 || topic === "" || !/^\d+$/.test(partition) || !/^\d+$/.test(offset)) throw refuse(`is malformed: ${JSON.stringify(text)}`);
		const [named = group] = cells.slice(0, -3);
		if (named !== group) {
			others.add(named);
			continue;
		}
		const move = {
			topic,
			partition: Number(partition),
			to: {
				kind: "offset",
				offset: BigInt(offset)
			}
		};
		if (moves.has(keyOf(move))) throw refuse(`repeats ${keyOf(move)}`);
		moves.set(keyOf(move), move);
	}
	if (moves.size === 0 && others.size > 0) throw usageError(`${path} has no offsets of ${group}`, `it has those of ${[...others].join(", ")}`);
	return [...moves.values()];
}
export { seekGroup };
