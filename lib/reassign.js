import { copyOf, isMoving, planCancel, planMoves, sumOf, targetOf, withSizes } from "./admin-plans.js";
import { CopyProgress, EXIT, bytesText, counted, usageError } from "./cli.js";
import { LOOK_INTERVAL_MS, MOVE_COLUMNS, alterAll, awaitMoves, listed, partitionsOf, runMoves, showPlan, topicOf } from "./cli-commands.js";
import { setTimeout } from "node:timers/promises";
// packages/tools/cli/src/commands/reassign.ts
async function reassign(context, names, { wait = false, rate, ...wish }) {
	if (wish.replicas !== void 0 && (wish.brokers ?? wish.replicationFactor) !== void 0) throw usageError("--replicas cannot be used together with --brokers or --replication-factor");
	const admin = await context.admin();
	const topics = await admin.describeTopics([...new Set(names.map(topicOf))], context.call);
	const { brokers } = await admin.describeCluster(context.call);
	const named = names.flatMap((name) => partitionsOf(name, topics));
	const moves = planMoves({
		brokers,
		topics
	}, named, wish);
	const cost = await showPlan(context, admin, topics, moves);
	if (moves.length === 0) context.note("there is nothing to move");
	if (moves.length === 0 || !await context.mayChange(cost)) return EXIT.done;
	return await runMoves(context, admin, {
		moves,
		wait,
		rate
	});
}
async function reassignStatus(context, names, { wait = false }) {
	const admin = await context.admin();
	const items = await ongoingRows(context, admin, names);
	const seenAtMs = context.io.nowMs();
	if (items.length === 0) context.note("no reassignment is in progress");
	await context.show({
		kind: "ReassignmentList",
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
				header: "LEADER",
				value: (row) => row.leaderId < 0 ? "none" : row.leaderId,
				right: true
			},
			{
				header: "TARGET",
				value: (row) => row.target.join(",")
			},
			{
				header: "ADDS",
				value: (row) => listed(row.adding)
			},
			{
				header: "REMOVES",
				value: (row) => listed(row.removing)
			},
			{
				header: "CAUGHT-UP",
				value: (row) => `${row.caughtUp.length}/${row.adding.length}`,
				right: true
			},
			{
				header: "SIZE",
				value: (row) => bytesText(row.bytes),
				right: true
			},
			{
				header: "TO-COPY",
				value: (row) => bytesText(row.bytesLeft),
				right: true
			}
		]
	});
	if (items.length === 0) return EXIT.done;
	if (wait) {
		await awaitMoves(context, admin, (topic) => names.length === 0 || names.includes(topic));
		context.note("the reassignments have ended");
	} else if (context.options.quiet !== true) {
		const progress = new CopyProgress();
		progress.update(backlogOf(items), seenAtMs);
		await setTimeout(LOOK_INTERVAL_MS);
		context.note(progress.update(backlogOf(await ongoingRows(context, admin, names)), context.io.nowMs()).text);
	}
	return EXIT.done;
}
async function ongoingRows(context, admin, names) {
	const rows = (await admin.describeTopics(names, context.call)).flatMap((topic) => topic.partitions.filter(isMoving).map((each) => ongoing(topic, each)));
	return await withSizes(admin, rows, context.call);
}
function ongoing(topic, each) {
	return {
		...copyOf(topic.name, each),
		target: targetOf(each),
		adding: each.addingReplicas,
		removing: each.removingReplicas,
		caughtUp: each.addingReplicas.filter((id) => each.isr.includes(id))
	};
}
function backlogOf(rows) {
	return {
		partitions: rows.length,
		bytesLeft: sumOf(rows.map(({ bytesLeft }) => bytesLeft))
	};
}
async function cancelReassignments(context, names, { all = false }) {
	if (all === names.length > 0) throw usageError("give partitions as TOPIC or TOPIC/PARTITION, or use --all");
	const admin = await context.admin();
	const topics = await admin.describeTopics([...new Set(names.map(topicOf))], context.call);
	const named = all ? topics.flatMap(({ name }) => partitionsOf(name, topics)) : names.flatMap((name) => partitionsOf(name, topics));
	const moves = planCancel(topics, named);
	await context.show({
		kind: "ReassignmentCancelPlan",
		items: moves,
		columns: MOVE_COLUMNS
	});
	if (moves.length === 0) {
		context.note("none of these partitions is being reassigned");
		return EXIT.done;
	}
	if (!await context.mayChange(`this cancels the reassignment of ${counted(moves.length, "partition")}`)) return EXIT.done;
	const refused = await alterAll(context, admin, moves.map(({ topic, partition }) => ({
		topic,
		partition
	})));
	context.note(`cancelled: ${counted(moves.length - refused.size, "partition")}`);
	return refused.size > 0 ? EXIT.someFailed : EXIT.done;
}
export { cancelReassignments, reassign, reassignStatus };
