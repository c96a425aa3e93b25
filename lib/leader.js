import { counted, itemErrors, usageError } from "./cli.js";
import { isWholeTopic, keyOf, partitionsOf, topicOf } from "./cli-commands.js";
// packages/tools/cli/src/commands/leader.ts
async function electLeaders(context, names, options) {
	const { all = false, unclean = false } = options;
	if (all === names.length > 0) throw usageError("give partitions as TOPIC/PARTITION, or use --all");
	const admin = await context.admin();
	const before = await admin.describeTopics([...new Set(names.map(topicOf))], context.call);
	const named = names.flatMap((name) => {
		if (unclean && isWholeTopic(name)) throw usageError(`${name} is not a partition`, "with --unclean write TOPIC/PARTITION");
		return partitionsOf(name, before);
	});
	if (unclean) await confirmUnclean(context, named);
	const errors = await elect(context, admin, {
		partitions: all ? "all" : named,
		unclean
	});
	const leaders = leadersOf(await admin.describeTopics([...new Set(names.map(topicOf))], context.call));
	const rows = [...leadersOf(before)].map(([name, { topic, partition, leaderId }]) => {
		return {
			topic,
			partition,
			leaderBefore: leaderId,
			leaderId: leaders.get(name)?.leaderId ?? -1
		};
	});
	const items = all ? rows.filter(({ leaderBefore, leaderId }) => leaderBefore !== leaderId) : rows.filter((row) => named.some((each) => keyOf(each) === keyOf(row)));
	context.note(`${counted(rows.filter((row) => row.leaderBefore !== row.leaderId).length, "leader")} changed`);
	return await context.show({
		kind: "LeaderElectionList",
		items,
		columns: [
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
				header: "BEFORE",
				value: (row) => leaderText(row.leaderBefore),
				right: true
			},
			{
				header: "LEADER",
				value: (row) => leaderText(row.leaderId),
				right: true
			}
		],
		errors
	});
}
async function elect(context, admin, { partitions, unclean }) {
	if (context.options.dryRun === true) {
		context.note("nothing was changed: --dry-run");
		return [];
	}
	try {
		await admin.electLeaders(partitions, {
			...context.call,
			unclean
		});
		return [];
	} catch (error) {
		const partial = itemErrors(error);
		if (partial === void 0) throw error;
		return partial.errors.filter(({ code }) => code !== "ELECTION_NOT_NEEDED");
	}
}
async function confirmUnclean(context, partitions) {
	if (context.options.dryRun === true) return;
	const names = partitions.map(keyOf);
	const [name = ""] = names;
	const typed = names.length === 1 ? {
		text: name,
		what: "the partition"
	} : {
		text: String(names.length),
		what: "the number of partitions"
	};
	await context.confirm(`this can lose acknowledged records of ${names.join(", ")} for good`, typed);
}
function leadersOf(topics) {
	const all = topics.flatMap(({ name, partitions }) => partitions.map((each) => ({
		topic: name,
		...each
	})));
	return new Map(all.map((each) => [keyOf(each), each]));
}
function leaderText(leaderId) {
	return leaderId < 0 ? "none" : String(leaderId);
}
export { electLeaders };
