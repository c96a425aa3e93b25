import { EXIT } from "./cli.js";
import { entriesIn, forEachName, listIn, restClient, textIn, valueIn } from "./cli-commands.js";
// packages/tools/cli/src/commands/connect/show.ts
async function listConnectors(context, options) {
	const rest = await restClient(context, options);
	const items = entriesIn(await rest("GET", ["connectors"], { query: "expand=status&expand=info" })).map(([, each]) => {
		const { tasks, ...status } = statusOf(valueIn(each, "status"));
		const count = (wanted) => tasks.filter(({ state }) => state === wanted).length;
		return {
			...status,
			class: textIn(each, "info", "config", "connector.class"),
			tasks: tasks.length,
			running: count("RUNNING"),
			failed: count("FAILED")
		};
	});
	return await context.show({
		kind: "ConnectorList",
		items,
		columns: [
			{
				header: "NAME",
				value: ({ name }) => name
			},
			{
				header: "TYPE",
				value: ({ type }) => type
			},
			{
				header: "STATE",
				value: ({ state }) => state
			},
			{
				header: "TASKS",
				value: ({ tasks }) => tasks,
				right: true
			},
			{
				header: "RUNNING",
				value: ({ running }) => running,
				right: true
			},
			{
				header: "FAILED",
				value: ({ failed }) => failed,
				right: true
			},
			{
				header: "CLASS",
				value: (item) => item.class
			}
		]
	});
}
async function showStatus(context, names, options) {
	const rest = await restClient(context, options);
	const { items: statuses, errors } = names.length > 0 ? await forEachName(names, (name) => rest("GET", [
		"connectors",
		name,
		"status"
	])) : {
		items: entriesIn(await rest("GET", ["connectors"], { query: "expand=status" })).map(([, each]) => valueIn(each, "status")),
		errors: []
	};
	const items = statuses.map(statusOf).flatMap(({ name, state, tasks }) => (tasks.length > 0 ? tasks : [{
		task: null,
		state,
		worker: "",
		trace: ""
	}]).map((task) => ({
		connector: name,
		...task,
		healthy: task.state === state && state !== "FAILED"
	})));
	const code = await context.show({
		kind: "ConnectorTaskList",
		items,
		errors,
		columns: [
			{
				header: "CONNECTOR",
				value: ({ connector }) => connector
			},
			{
				header: "TASK",
				value: ({ task }) => task ?? "",
				right: true
			},
			{
				header: "STATE",
				value: ({ state }) => state
			},
			{
				header: "WORKER",
				value: ({ worker }) => worker
			},
			{
				header: "ERROR",
				value: ({ trace }) => trace.split("\n", 1)[0] ?? ""
			}
		]
	});
	return code === EXIT.done && items.some(({ healthy }) => !healthy) ? EXIT.no : code;
}
function statusOf(json) {
	const tasks = listIn(json, "tasks").map((task) => ({
		task: Number(valueIn(task, "id")),
		state: textIn(task, "state"),
		worker: textIn(task, "worker_id"),
		trace: textIn(task, "trace")
	}));
	return {
		name: textIn(json, "name"),
		type: textIn(json, "type"),
		state: textIn(json, "connector", "state"),
		tasks
	};
}
async function showPlugins(context, name, options) {
	const rest = await restClient(context, options);
	if (name === void 0) {
		const plugins = listIn(await rest("GET", ["connector-plugins"], { query: "connectorsOnly=false" }));
		return await context.show({
			kind: "PluginList",
			items: plugins.map((each) => ({
				name: textIn(each, "class"),
				type: textIn(each, "type"),
				version: textIn(each, "version")
			})),
			columns: [
				{
					header: "TYPE",
					value: ({ type }) => type
				},
				{
					header: "VERSION",
					value: ({ version }) => version
				},
				{
					header: "NAME",
					value: (plugin) => plugin.name
				}
			]
		});
	}
	const settings = listIn(await rest("GET", [
		"connector-plugins",
		name,
		"config"
	]));
	return await context.show({
		kind: "PluginSettingList",
		items: settings.map((each) => ({
			name: textIn(each, "name"),
			type: textIn(each, "type").toLowerCase(),
			required: valueIn(each, "required") === true,
			default: textIn(each, "default_value"),
			documentation: textIn(each, "documentation")
		})),
		columns: [
			{
				header: "SETTING",
				value: (setting) => setting.name
			},
			{
				header: "TYPE",
				value: ({ type }) => type
			},
			{
				header: "DEFAULT",
				value: (setting) => setting.required ? "required" : setting.default
			},
			{
				header: "MEANING",
				value: ({ documentation }) => documentation
			}
		]
	});
}
export { listConnectors, showPlugins, showStatus };
