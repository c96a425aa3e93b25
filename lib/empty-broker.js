import { partitionsByKey, planDrain, serving, targetOf } from "./admin-plans.js";
import { AUTO_REPLICA_REBALANCE, CORDONED_LOG_DIRS } from "./replicas.js";
import { CliError, EXIT, counted, explain } from "./cli.js";
import { LOOK_INTERVAL_MS, describeAll, keyOf, runMoves, showPlan } from "./cli-commands.js";
import { setTimeout } from "node:timers/promises";
// packages/tools/cli/src/commands/empty-broker.ts
async function drainBroker(context, brokerId, options) {
	const admin = await context.admin();
	const cluster = await describeAll(context, admin);
	const moves = planDrain(cluster, brokerId);
	const cordons = !isCordoned(cluster, brokerId) && await balancesReplicas(context, admin);
	const cost = `${await showPlan(context, admin, cluster.topics, moves)}${rackWarning(cluster, moves)}`;
	if (moves.length === 0) context.note("there is nothing to move");
	if ((moves.length > 0 || cordons || context.options.dryRun === true) && !await context.mayChange(cordons ? `${cost}; it cordons broker ${brokerId}` : cost)) return EXIT.done;
	return await empty(context, admin, cordons ? await cordon(context, admin, brokerId) : cluster, brokerId, options);
}
async function removeBroker(context, brokerId, options) {
	const admin = await context.admin();
	const cluster = await describeAll(context, admin);
	const moves = planDrain(cluster, brokerId);
	refuseEndless(cluster, brokerId, moves);
	const cost = `${await showPlan(context, admin, cluster.topics, moves)}${rackWarning(cluster, moves)}`;
	const removal = `broker ${brokerId} is removed from the cluster`;
	if (!await context.mayChange(moves.length > 0 ? `${cost}; then ${removal}` : removal)) return EXIT.done;
	const exitCode = await empty(context, admin, isCordoned(cluster, brokerId) ? cluster : await cordon(context, admin, brokerId), brokerId, {
		...options,
		wait: true
	});
	if (exitCode !== EXIT.done) return exitCode;
	await awaitStop(context, admin, brokerId);
	await admin.unregisterBroker(brokerId, context.call);
	context.note(`broker ${brokerId} is removed`);
	return EXIT.done;
}
function empty(context, admin, cluster, brokerId, { wait = false, rate }) {
	const leaving = [...partitionsByKey(cluster.topics)].filter(([, each]) => each.removingReplicas.includes(brokerId));
	const ongoing = new Set(leaving.map(([key]) => key));
	return runMoves(context, admin, {
		moves: planDrain(cluster, brokerId),
		ongoing,
		wait,
		rate
	});
}
function isCordoned({ brokers }, brokerId) {
	return brokers.some((broker) => broker.brokerId === brokerId && broker.cordoned);
}
async function cordon(context, admin, brokerId) {
	const change = {
		type: "broker",
		name: String(brokerId),
		setting: CORDONED_LOG_DIRS,
		value: "*"
	};
	await admin.alterConfigs([change], context.call);
	context.note(`broker ${brokerId} gets no new replicas; to undo this: npx moldau broker config unset ${brokerId} ${CORDONED_LOG_DIRS}`);
	return await describeAll(context, admin);
}
async function balancesReplicas(context, admin) {
	try {
		const [described] = await admin.describeConfigs([{
			type: "cluster",
			name: ""
		}], context.call);
		return described?.entries.some(({ name, value }) => name === "auto.replica.rebalance.enable" && value === "true") === true;
	} catch (error) {
		if (explain(error)?.code !== "CLUSTER_AUTHORIZATION_FAILED") throw error;
		context.note(`you may not read ${AUTO_REPLICA_REBALANCE}; if it is true, the controller fills the broker again`);
		return false;
	}
}
function refuseEndless({ brokers, topics }, brokerId, moves) {
	const running = serving(brokers);
	const targets = new Map(moves.map((move) => [keyOf(move), move.to]));
	for (const [key, partition] of partitionsByKey(topics)) {
		if (!partition.replicas.includes(brokerId)) continue;
		if (partition.leaderId < 0) throw new CliError("LEADER_NOT_AVAILABLE", `${key} has no leader to copy it from, so its records could be lost`, {
			exitCode: EXIT.someFailed,
			hint: "start a broker that has it; or give the records up with npx moldau leader elect --unclean, or topic delete"
		});
		const down = (targets.get(key) ?? targetOf(partition)).find((id) => !running.has(id));
		if (down !== void 0) throw new CliError("BROKER_NOT_AVAILABLE", `the move of ${key} cannot end while broker ${down} is not running`, {
			exitCode: EXIT.someFailed,
			hint: `start it; if it is gone too, first run npx moldau broker drain ${down}`
		});
	}
}
function rackWarning({ brokers }, moves) {
	const racks = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
	const spread = (ids) => new Set(ids.map((id) => racks.get(id))).size;
	const narrower = moves.filter(({ from, to }) => spread(to) < spread(from)).length;
	return narrower === 0 ? "" : `; ${counted(narrower, "partition")} will be in FEWER RACKS`;
}
async function awaitStop(context, admin, brokerId) {
	const runs = async () => (await admin.describeCluster(context.call)).brokers.some((each) => each.brokerId === brokerId && !each.fenced);
	if (!await runs()) return;
	context.note(`broker ${brokerId} is empty: stop it now; waiting for up to ${context.options.timeout}`);
	const deadlineMs = context.io.nowMs() + context.call.timeoutMs;
	while (context.io.nowMs() < deadlineMs) {
		await setTimeout(Math.min(LOOK_INTERVAL_MS, context.call.timeoutMs));
		if (!await runs()) return;
	}
	throw new CliError("STILL_RUNNING", `broker ${brokerId} is empty, but still running`, {
		exitCode: EXIT.no,
		hint: "stop it, and run this command again"
	});
}
export { drainBroker, removeBroker };
