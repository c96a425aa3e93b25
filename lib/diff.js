import { printable } from "./base.js";
import { SchemaError, parseSchema, resolveSource } from "./schemas.js";
import { CliError, EXIT, usageError, write } from "./cli.js";
import { readSchemaFile, readable, versionOf, withRegistry } from "./cli-commands.js";
// packages/tools/cli/src/output/line-diff.ts
const CHANGES_MAX = 2e3;
const CONTEXT_LINES = 3;
function lineDiff({ from, to }) {
	const shorter = Math.min(from.length, to.length);
	let start = 0;
	while (start < shorter && from[start] === to[start]) start++;
	let end = 0;
	while (start + end < shorter && from.at(-1 - end) === to.at(-1 - end)) end++;
	const [left, right] = [from.slice(start, from.length - end), to.slice(start, to.length - end)];
	const middle = shortestEdit(left, right) ?? [...marked("remove", left), ...marked("add", right)];
	return [
		...marked("keep", from.slice(0, start)),
		...middle,
		...marked("keep", from.slice(from.length - end))
	];
}
function diffText(lines) {
	const isShown = (index) => lines.slice(Math.max(index - CONTEXT_LINES, 0), index + CONTEXT_LINES + 1).some(({ change }) => change !== "keep");
	const signs = {
		keep: " ",
		remove: "-",
		add: "+"
	};
	return lines.flatMap(({ change, text }, index) => {
		if (isShown(index)) return [signs[change] + text];
		return index === 0 || isShown(index - 1) ? ["..."] : [];
	});
}
function shortestEdit(left, right) {
	const furthest = /* @__PURE__ */ new Map();
	for (let changes = 0; changes <= CHANGES_MAX; changes++) for (let diagonal = -changes; diagonal <= changes; diagonal += 2) {
		const [above, beside] = [furthest.get(diagonal + 1), furthest.get(diagonal - 1)];
		const removes = beside !== void 0 && (above === void 0 || beside.x >= above.x);
		const previous = removes ? beside : above;
		let x = (previous?.x ?? 0) + Number(removes);
		while (x < left.length && left[x] === right[x - diagonal]) x++;
		const path = {
			x,
			previous,
			change: previous && (removes ? "remove" : "add")
		};
		if (x >= left.length && x - diagonal >= right.length) return linesOf$1(path, left, right);
		furthest.set(diagonal, path);
	}
}
function linesOf$1(last, left, right) {
	const steps = [];
	for (let step = last; step !== void 0; step = step.previous) steps.push(step);
	let [x, y] = [0, 0];
	return steps.reverse().flatMap((step) => {
		const changed = step.change === "remove" ? marked("remove", left.slice(x, ++x)) : step.change ? marked("add", right.slice(y, ++y)) : [];
		const kept = marked("keep", left.slice(x, step.x));
		x += kept.length;
		y += kept.length;
		return [...changed, ...kept];
	});
}
function marked(change, lines) {
	return lines.map((text) => ({
		change,
		text
	}));
}
// packages/tools/cli/src/commands/schema/diff.ts
function diff(context, names, flags) {
	const { file } = flags;
	if (file !== void 0 && names.to !== void 0) throw usageError("give a second version or --file, not both");
	return withRegistry(context, flags, async (registry) => {
		const [from, to] = await (file === void 0 ? versionSides(context, registry, names) : fileSides(context, registry, names, {
			...flags,
			file
		}));
		const lines = lineDiff({
			from: linesOf(from),
			to: linesOf(to)
		});
		const isEqual = lines.every(({ change }) => change === "keep");
		if (context.options.output !== "table") {
			const items = [{
				from: from.name,
				to: to.name,
				equal: isEqual,
				lines
			}];
			return await context.show({
				kind: "SchemaDiff",
				items,
				columns: []
			});
		}
		const painted = (line) => /^[+-]/.test(line) ? context.paint(line.startsWith("+"), line) : line;
		const shown = [
			`--- ${from.name}`,
			`+++ ${to.name}`,
			...diffText(lines)
		];
		if (isEqual) context.note(`${from.name} and ${to.name} are the same`);
		else await write(context.io.stdout, shown.map((line) => `${painted(printable(line))}\n`).join(""));
		return EXIT.done;
	});
}
async function versionSides(context, registry, names) {
	const { subject } = names;
	const from = names.from ?? (await registry.versions(subject, context.call)).at(-2)?.toString();
	if (from === void 0) throw usageError(`${subject} has only one version`, "compare it with a file: -f FILE");
	return [await sideOf(context, registry, subject, from), await sideOf(context, registry, subject, names.to)];
}
async function fileSides(context, registry, { subject, from }, flags) {
	const printed = async ({ name, schema }) => {
		try {
			const { text } = parseSchema({
				...await resolveSource(registry, {
					...schema,
					subject
				}, context.call),
				isRegistered: true
			});
			return {
				name,
				schema: {
					...schema,
					schema: text
				}
			};
		} catch (error) {
			if (!(error instanceof SchemaError)) throw error;
			throw new CliError("INVALID_SCHEMA", `${name}: ${error.message}`, { exitCode: EXIT.someFailed });
		}
	};
	const local = {
		name: flags.file,
		schema: await readSchemaFile(context, {
			registry,
			subject
		}, flags)
	};
	return [await printed(await sideOf(context, registry, subject, from)), await printed(local)];
}
async function sideOf(context, registry, subject, name) {
	const version = versionOf(name);
	const schema = await registry.version(subject, version, {
		...context.call,
		deleted: version !== "latest"
	});
	return {
		name: `${subject} version ${schema.version}`,
		schema
	};
}
function linesOf({ schema }) {
	return [...(schema.references ?? []).map((each) => `reference ${each.name}=${each.subject}@${each.version}`), ...readable(schema).split(/\r?\n/)];
}
export { diff };
