import { isMoving, partitionsByKey, planBalance, targetOf } from "./admin-plans.js";
import { EXIT, counted } from "./cli.js";
import { describeAll, keyOf, runMoves, showPlan } from "./cli-commands.js";
// packages/tools/cli/src/commands/balance.ts
async function balanceCluster(context, { rate }) {
	const admin = await context.admin();
	const cluster = await describeAll(context, admin);
	const moves = planBalance(cluster);
	const cost = await showPlan(context, admin, cluster.topics, moves);
	if (moves.length === 0) context.note("there is nothing to move");
	else for (const line of loadLines(cluster, moves)) context.note(line);
	if ((moves.length > 0 || context.options.dryRun === true) && !await context.mayChange(cost)) return EXIT.done;
	const ongoing = new Set([...partitionsByKey(cluster.topics)].flatMap(([key, each]) => isMoving(each) ? [key] : []));
	const exitCode = await runMoves(context, admin, {
		moves,
		ongoing,
		wait: true,
		rate
	});
	await admin.electLeaders("all", context.call);
	return exitCode;
}
function loadLines({ brokers, topics }, moves) {
	const targets = new Map(moves.map((move) => [keyOf(move), move.to]));
	const partitions = [...partitionsByKey(topics)];
	const before = loadsOf(partitions.map(([, each]) => targetOf(each)));
	const after = loadsOf(partitions.map(([key, each]) => targets.get(key) ?? targetOf(each)));
	return brokers.map(({ brokerId, cordoned }) => {
		const [from = NO_LOAD, to = NO_LOAD] = [before.get(brokerId), after.get(brokerId)];
		return `broker ${brokerId}: ${`${from.replicas} -> ${counted(to.replicas, "replica")}, ${from.leaders} -> ${counted(to.leaders, "preferred leader")}`}${cordoned ? ", cordoned" : ""}`;
	});
}
const NO_LOAD = {
	replicas: 0,
	leaders: 0
};
function loadsOf(partitions) {
	const loads = /* @__PURE__ */ new Map();
	for (const ids of partitions) for (const id of ids) {
		const { replicas, leaders } = loads.get(id) ?? NO_LOAD;
		loads.set(id, {
			replicas: replicas + 1,
			leaders: leaders + (id === ids[0] ? 1 : 0)
		});
	}
	return loads;
}
export { balanceCluster };
