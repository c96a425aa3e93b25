import { EXIT, explain, nameOf, usageError, write } from "./cli.js";
import { setTimeout } from "node:timers/promises";
// packages/cli/src/commands/cluster.ts
async function clusterInfo(context) {
	const admin = await context.admin();
	const cluster = await admin.describeCluster(context.call);
	const topics = await admin.describeTopics([], context.call);
	const item = {
		clusterId: cluster.clusterId,
		controllerId: cluster.controllerId,
		brokers: cluster.brokers.length,
		topics: topics.length,
		partitions: topics.reduce((sum, topic) => sum + topic.partitions.length, 0)
	};
	return await context.show({
		kind: "ClusterInfo",
		items: [item],
		columns: [
			{
				header: "CLUSTER-ID",
				value: (each) => each.clusterId
			},
			{
				header: "CONTROLLER",
				value: (each) => each.controllerId < 0 ? "none" : each.controllerId,
				right: true
			},
			{
				header: "BROKERS",
				value: (each) => each.brokers,
				right: true
			},
			{
				header: "TOPICS",
				value: (each) => each.topics,
				right: true
			},
			{
				header: "PARTITIONS",
				value: (each) => each.partitions,
				right: true
			}
		]
	});
}
async function listBrokers(context) {
	const { brokers } = await (await context.admin()).describeCluster(context.call);
	const columns = [
		{
			header: "ID",
			value: (broker) => broker.brokerId,
			right: true
		},
		{
			header: "STATE",
			value: stateOf
		},
		{
			header: "GRPC",
			value: (broker) => broker.grpcAddress
		},
		{
			header: "KAFKA",
			value: (broker) => broker.kafkaAddress
		},
		{
			header: "HOST",
			value: (broker) => broker.host
		},
		{
			header: "RACK",
			value: (broker) => broker.rack
		},
		{
			header: "EPOCH",
			value: (broker) => broker.brokerEpoch,
			right: true
		}
	];
	return await context.show({
		kind: "BrokerList",
		items: brokers,
		columns
	});
}
function stateOf(broker) {
	if (broker.fenced) return "fenced";
	return broker.shuttingDown ? "stopping" : "active";
}
const WATCH_INTERVAL_MS = 2e3;
async function clusterHealth(context, options) {
	if (options.watch !== true) return await showHealth(context, await healthChecks(context));
	if (context.options.output === "json") throw usageError("-o json prints one document, but --watch never ends", "use -o jsonl");
	const { signal } = context.call;
	let shown = "";
	while (!signal.aborted) try {
		const checks = await watchedChecks(context);
		const seen = JSON.stringify(checks);
		if (seen !== shown) {
			if (context.options.output === "table") await write(context.io.stdout, `${(/* @__PURE__ */ new Date()).toISOString()}\n`);
			await showHealth(context, checks);
		}
		shown = seen;
		await setTimeout(WATCH_INTERVAL_MS, void 0, { signal });
	} catch (error) {
		if (!signal.aborted) throw error;
	}
	return EXIT.interrupted;
}
async function watchedChecks(context) {
	try {
		return await healthChecks(context);
	} catch (error) {
		const explained = explain(error);
		if (explained?.exitCode !== EXIT.unreachable) throw error;
		return [{
			check: "reachable",
			ok: false,
			detail: explained.message
		}];
	}
}
async function showHealth(context, items) {
	await context.show({
		kind: "HealthCheckList",
		items,
		columns: [
			{
				header: "CHECK",
				value: (each) => each.check
			},
			{
				header: "DETAIL",
				value: (each) => each.detail
			},
			{
				header: "OK",
				value: (each) => each.ok ? "yes" : "NO",
				paint: (text, { ok }) => context.paint(ok, text)
			}
		]
	});
	return items.every(({ ok }) => ok) ? EXIT.done : EXIT.no;
}
async function healthChecks(context) {
	const admin = await context.admin();
	const [{ brokers }, topics, quorum] = await Promise.all([
		admin.describeCluster(context.call),
		admin.describeTopics([], context.call),
		admin.describeQuorum(context.call)
	]);
	const directories = await directoryCheck(context, brokers);
	return [
		quorumCheck(quorum),
		brokerCheck(brokers),
		directories,
		...partitionChecks(topics)
	];
}
const VOTER_SILENT_MS = 5e3;
function quorumCheck({ leaderId, voters }) {
	const silent = voters.filter(({ nodeId, lastContactMs }) => nodeId !== leaderId && lastContactMs > VOTER_SILENT_MS);
	const names = silent.map(({ nodeId }) => nodeId).join(",");
	const leader = leaderId < 0 ? "no leader" : `leader ${leaderId} of ${voters.length} voters`;
	return {
		check: "controllers",
		ok: leaderId >= 0 && silent.length === 0,
		detail: names === "" ? leader : `${leader}, silent: ${names}`
	};
}
function brokerCheck(brokers) {
	const fenced = brokers.filter((broker) => broker.fenced).map(({ brokerId }) => brokerId);
	const detail = fenced.length === 0 ? `${brokers.length} active` : `${fenced.length} of ${brokers.length} fenced: ${fenced.join(",")}`;
	return {
		check: "brokers",
		ok: brokers.length > 0 && fenced.length === 0,
		detail
	};
}
const DIRECTORIES_TIMEOUT_MS = 3e3;
async function directoryCheck(context, brokers) {
	const admin = await context.admin();
	const timeoutMs = Math.min(context.call.timeoutMs, DIRECTORIES_TIMEOUT_MS);
	const living = brokers.filter(({ fenced }) => !fenced);
	let onlineCount = 0;
	const details = (await Promise.all(living.map(async ({ brokerId }) => {
		try {
			const directories = await admin.describeLogDirs(brokerId, {
				...context.call,
				timeoutMs
			});
			const offline = directories.filter(({ problem }) => problem !== "");
			onlineCount += directories.length - offline.length;
			return offline.map((each) => problemOf(brokerId, each));
		} catch (error) {
			const explained = explain(error);
			if (explained === void 0 || explained.exitCode === EXIT.interrupted) throw error;
			return explained.code === "UNSUPPORTED_VERSION" ? [] : [`broker ${brokerId} did not report its directories: ${explained.message}`];
		}
	}))).flat();
	const isWell = details.length === 0;
	return {
		check: "data-directories",
		ok: isWell,
		detail: isWell ? `${onlineCount} online` : details.join("; ")
	};
}
function problemOf(brokerId, directory) {
	const name = nameOf(directory);
	const command = `npx moldau broker replace-directory ${brokerId} ${name}`;
	return `broker ${brokerId} cannot use ${name} (${directory.problem}); if it is lost for good: ${command}`;
}
function partitionChecks(topics) {
	const all = topics.flatMap(({ name, partitions }) => partitions.map((each) => ({
		name: `${name}/${each.partition}`,
		...each
	})));
	const offline = all.filter(({ leaderId }) => leaderId < 0);
	const waiting = all.filter(({ offlineReplicas }) => offlineReplicas.length > 0);
	const lacking = all.filter(({ isr, replicas }) => isr.length < replicas.length);
	return [
		{
			check: "offline-partitions",
			ok: offline.length === 0,
			detail: listOf(offline, all.length)
		},
		{
			check: "offline-replicas",
			ok: waiting.length === 0,
			detail: listOf(waiting, all.length)
		},
		{
			check: "under-replicated",
			ok: lacking.length === 0,
			detail: listOf(lacking, all.length)
		}
	];
}
const NAMES_SHOWN_MAX = 5;
function listOf(partitions, total) {
	const shown = partitions.slice(0, NAMES_SHOWN_MAX).map(({ name }) => name);
	const more = partitions.length > shown.length ? ",..." : "";
	return `${partitions.length} of ${total}${shown.length > 0 ? `: ${shown.join(",")}${more}` : ""}`;
}
async function describeQuorum(context) {
	const quorum = await (await context.admin()).describeQuorum(context.call);
	const { clusterId, leaderId, epoch, commitOffset } = quorum;
	const row = (member, role) => {
		return {
			...member,
			role,
			clusterId,
			leaderId,
			epoch,
			commitOffset
		};
	};
	const items = [...quorum.voters.map((member) => row(member, member.nodeId === leaderId ? "leader" : "voter")), ...quorum.observers.map((member) => row(member, "observer"))];
	context.note(`cluster ${clusterId}, term ${epoch}, committed to ${commitOffset}`);
	return await context.show({
		kind: "QuorumMemberList",
		items,
		columns: [
			{
				header: "ID",
				value: (member) => member.nodeId,
				right: true
			},
			{
				header: "ROLE",
				value: (member) => member.role
			},
			{
				header: "ADDRESS",
				value: (member) => member.address
			},
			{
				header: "LOG-END",
				value: (member) => member.logEndOffset < 0n ? "?" : member.logEndOffset,
				right: true
			},
			{
				header: "CONTACT-MS",
				value: (member) => member.lastContactMs < 0 ? "?" : member.lastContactMs,
				right: true
			},
			{
				header: "DIRECTORY",
				value: (member) => member.directoryId
			}
		]
	});
}
async function addVoter(context, options) {
	const { id, directory, address } = options;
	await (await context.admin()).addVoter({
		nodeId: id,
		directoryId: directory,
		address
	}, context.call);
	context.note(`controller ${id} is a voter now`);
	return await describeQuorum(context);
}
async function removeVoter(context, options) {
	const { id, directory } = options;
	await context.confirm(`this removes controller ${id} from the voters: the quorum may then survive one failure less`);
	await (await context.admin()).removeVoter({
		nodeId: id,
		directoryId: directory
	}, context.call);
	context.note(`controller ${id} is no longer a voter`);
	return await describeQuorum(context);
}
export { addVoter, clusterHealth, clusterInfo, describeQuorum, listBrokers, removeVoter };
