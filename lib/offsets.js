import { CliError, EXIT, counted, usageError } from "./cli.js";
import { isObject, jsonOf, listIn, restClient, textIn, valueIn } from "./cli-commands.js";
import { isDeepStrictEqual } from "node:util";
// packages/tools/cli/src/commands/connect/offsets.ts
async function getOffsets(context, name, options) {
	return await show(context, await read(await restClient(context, options), name));
}
async function setOffset(context, name, given, options) {
	const [, topic, number] = /^([\w.-]+)\/(\d+)$/.exec(given.partition) ?? [];
	const partition = topic === void 0 ? jsonOf(given.partition) : {
		kafka_topic: topic,
		kafka_partition: Number(number)
	};
	const offset = topic !== void 0 && /^\d+$/.test(given.offset) ? { kafka_offset: Number(given.offset) } : jsonOf(given.offset);
	if (!isObject(partition) || offset !== null && !isObject(offset)) throw usageError("the partition and the offset must be JSON objects", `write '{"filename":"a.log"}' '{"position":0}', or for a sink orders/0 42`);
	const rest = await restClient(context, options);
	return await change(context, [{
		partition,
		old: (await readStopped(rest, name)).find((each) => isDeepStrictEqual(each.partition, partition))?.offset ?? null,
		offset
	}], `this changes an offset of ${name}, which may then skip or repeat records`, () => rest("PATCH", [
		"connectors",
		name,
		"offsets"
	], { body: { offsets: [{
		partition,
		offset
	}] } }));
}
async function resetOffsets(context, name, options) {
	const rest = await restClient(context, options);
	const changes = (await readStopped(rest, name)).map(({ partition, offset }) => ({
		partition,
		old: offset,
		offset: null
	}));
	return await change(context, changes, `this deletes ${counted(changes.length, "offset")} of ${name}, which then starts from the beginning`, () => rest("DELETE", [
		"connectors",
		name,
		"offsets"
	]));
}
async function change(context, changes, what, send) {
	for (const { partition, old, offset } of changes) context.note(`${JSON.stringify(partition)}: from ${JSON.stringify(old)} to ${JSON.stringify(offset)}`);
	if (await context.mayChange(what)) await send();
	return await show(context, changes);
}
async function read(rest, name) {
	return listIn(await rest("GET", [
		"connectors",
		name,
		"offsets"
	]), "offsets").map((each) => ({
		partition: valueIn(each, "partition") ?? null,
		offset: valueIn(each, "offset") ?? null
	}));
}
async function readStopped(rest, name) {
	if (textIn(await rest("GET", [
		"connectors",
		name,
		"status"
	]), "connector", "state") === "STOPPED") return await read(rest, name);
	throw new CliError("FAILED", `the connector ${name} is not stopped`, {
		exitCode: EXIT.someFailed,
		hint: "npx moldau connect stop NAME"
	});
}
function show(context, items) {
	return context.show({
		kind: "ConnectorOffsetList",
		items,
		columns: [{
			header: "PARTITION",
			value: ({ partition }) => JSON.stringify(partition)
		}, {
			header: "OFFSET",
			value: ({ offset }) => JSON.stringify(offset)
		}]
	});
}
export { getOffsets, resetOffsets, setOffset };
