import { applicationLag, describeApplication, listApplicationIds, planReset, resetApplication } from "./streams-shared.js";
import { CliError, EXIT, counted, explain } from "./cli.js";
// packages/tools/cli/src/commands/streams-applications.ts
const SUMMARY = [
	{
		header: "APPLICATION",
		value: (row) => row.applicationId
	},
	{
		header: "STATE",
		value: (row) => row.state
	},
	{
		header: "INSTANCES",
		value: (row) => row.instanceCount,
		right: true
	},
	{
		header: "STORES",
		value: (row) => row.storeCount,
		right: true
	},
	{
		header: "LAG",
		value: (row) => row.lag ?? "?",
		right: true
	}
];
async function listStreams(context) {
	const client = await context.client();
	const items = [];
	const errors = [];
	for (const name of await listApplicationIds(client, context.call)) try {
		const application = await describeApplication(client, name, context.call);
		if (application === void 0) context.note(`skipped ${name}-topology: it has no manifest that this version reads`);
		else items.push(summaryOf(application));
	} catch (error) {
		const explained = explain(error);
		if (!explained?.code.endsWith("_AUTHORIZATION_FAILED")) throw error;
		errors.push({
			name,
			code: explained.code,
			message: explained.message,
			hint: explained.hint
		});
	}
	return await context.show({
		kind: "ApplicationList",
		items,
		columns: SUMMARY,
		errors
	});
}
const TOPIC = [
	{
		header: "TOPIC",
		value: (row) => row.topic
	},
	{
		header: "KIND",
		value: (row) => row.kind
	},
	{
		header: "PARTITIONS",
		value: (row) => row.partitionCount,
		right: true
	},
	{
		header: "LAG",
		value: (row) => row.lag ?? (isRead(row) ? "?" : "-"),
		right: true
	},
	{
		header: "STORE",
		value: (row) => row.store
	},
	{
		header: "LAYOUT",
		value: (row) => row.layout
	}
];
async function describeStreams(context, id) {
	const application = await find(context, id);
	const { state, instanceCount } = summaryOf(application);
	const hosts = application.group?.members.map(({ clientId, host }) => `; ${clientId} on ${host}`) ?? [];
	context.note(`${id}: ${state}, ${counted(instanceCount, "instance")}${hosts.join("")}`);
	const items = application.topics.map((topic) => ({
		applicationId: id,
		...topic,
		lag: applicationLag(application, topic.topic) ?? null
	}));
	return await context.show({
		kind: "ApplicationTopicList",
		items,
		columns: TOPIC
	});
}
const DELETED = [{
	header: "DELETED",
	value: (row) => row.name
}, {
	header: "KIND",
	value: (row) => row.kind
}];
async function resetStreams(context, id) {
	const client = await context.client();
	const application = await find(context, id);
	const { instanceCount } = summaryOf(application);
	if (instanceCount > 0) throw new CliError("NON_EMPTY_GROUP", `application ${id} still runs, with ${counted(instanceCount, "instance")}`, {
		exitCode: EXIT.someFailed,
		hint: `stop them; npx moldau streams describe ${id} shows them, a killed one until its session ends`
	});
	const plan = await planReset(client, application, context.call);
	for (const topic of plan.kept) context.note(`${topic} stays: it is not certain that it belongs to ${id} alone`);
	const items = plan.topics.map(({ topic, kind }) => ({
		kind,
		name: topic
	}));
	const what = `this deletes the group ${id} with its committed offsets, and ${items.map(({ name }) => name).join(", ")} with all state in them`;
	if (application.group !== void 0) items.unshift({
		kind: "group",
		name: id
	});
	const shown = {
		kind: "ApplicationResetList",
		columns: DELETED
	};
	if (context.options.dryRun === true) {
		context.note(`${what}: --dry-run, nothing was deleted`);
		return await context.show({
			...shown,
			items: []
		});
	}
	await context.confirm(what, {
		text: id,
		what: "the id of the application"
	});
	try {
		await resetApplication(client, plan, context.call);
	} catch (error) {
		context.note(`the reset is not complete: repeat it before ${id} starts again`);
		throw error;
	}
	return await context.show({
		...shown,
		items
	});
}
async function find(context, id) {
	const application = await describeApplication(await context.client(), id, context.call);
	if (application !== void 0) return application;
	const message = `there is no application ${id}: the topic ${id}-topology has no manifest that this version reads`;
	throw new CliError("FAILED", message, {
		exitCode: EXIT.someFailed,
		hint: "list them with npx moldau streams list"
	});
}
function summaryOf(application) {
	const { applicationId, group, topics } = application;
	return {
		applicationId,
		state: group?.state ?? "Empty",
		instanceCount: group?.members.length ?? 0,
		storeCount: topics.filter(({ kind }) => kind === "changelog").length,
		lag: applicationLag(application) ?? null
	};
}
function isRead({ kind }) {
	return kind === "source" || kind === "repartition";
}
export { describeStreams, listStreams, resetStreams };
