import { firstRecords } from "./admin-plans.js";
import { counted, parseStartOffset, timeText } from "./cli.js";
import { placesOf } from "./cli-commands.js";
// packages/tools/cli/src/commands/delete-records.ts
const DELETION = [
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
		header: "START",
		value: (row) => row.startOffset,
		right: true
	},
	{
		header: "NEW START",
		value: (row) => row.newStartOffset,
		right: true
	},
	{
		header: "RECORDS",
		value: (row) => row.records,
		right: true
	},
	{
		header: "FIRST-TIME",
		value: (row) => shownTime(row.firstTimestamp)
	},
	{
		header: "LAST-TIME",
		value: (row) => shownTime(row.lastTimestamp)
	}
];
async function deleteRecords(context, name, options) {
	const place = parseStartOffset(options.before, Date.now());
	const admin = await context.admin();
	const items = await deletionsOf(context, await placesOf(context, [name], options.partitions, place));
	const code = await context.show({
		kind: "RecordDeletionList",
		items,
		columns: DELETION
	});
	const going = items.filter(({ records }) => records > 0n);
	if (going.length === 0) {
		context.note("there are no records to delete");
		return code;
	}
	if (context.options.dryRun === true) {
		context.note("nothing was deleted: --dry-run");
		return code;
	}
	const records = going.reduce((sum, each) => sum + each.records, 0n);
	const what = `${counted(records, "record")} of ${counted(going.length, "partition")} of ${name}`;
	await context.confirm(`this deletes ${what}${periodOf(going)}`);
	const deletions = going.map(({ topic, partition, newStartOffset: before }) => ({
		topic,
		partition,
		before
	}));
	await admin.deleteRecords(deletions, context.call);
	return code;
}
async function deletionsOf(context, places) {
	const going = places.filter(({ first, start }) => start > first);
	const [firsts, lasts] = await Promise.all([recordTimes(context, going.map(({ topic, partition, first }) => ({
		topic,
		partition,
		offset: first
	}))), recordTimes(context, going.map(({ topic, partition, start }) => ({
		topic,
		partition,
		offset: start - 1n
	})))]);
	return places.map((place) => {
		const { topic, partition, first, start } = place;
		const index = going.indexOf(place);
		return {
			topic,
			partition,
			startOffset: first,
			newStartOffset: start,
			records: start - first,
			firstTimestamp: firsts[index] ?? null,
			lastTimestamp: lasts[index] ?? null
		};
	});
}
function periodOf(going) {
	const known = going.flatMap(({ firstTimestamp, lastTimestamp }) => [firstTimestamp, lastTimestamp]).filter((time) => time !== null).sort((left, right) => left - right);
	const [oldest, youngest] = [known.at(0), known.at(-1)];
	return oldest === void 0 || youngest === void 0 ? "" : `, from ${timeText(oldest)} to ${timeText(youngest)}`;
}
function shownTime(timestamp) {
	return timestamp === null ? "-" : timeText(timestamp);
}
const TIMES_WAIT_MS_MAX = 5e3;
async function recordTimes(context, places) {
	return (await firstRecords(await context.client(), places, {
		...context.call,
		timeoutMs: TIMES_WAIT_MS_MAX
	})).map((record, index) => typeof record === "object" && record.offset === places[index]?.offset && record.timestamp >= 0 ? record.timestamp : void 0);
}
export { deleteRecords };
